package broken.providers.core;

final class Provider implements AllowedService {
  private static int calls;

  static void allowedWithinTheProvider() {
    calls++;
  }

  static final class Caller {
    void breaksByCallingAStaticMethod() {
      allowedWithinTheProvider();
    }

    int breaksByReadingAStaticField() {
      return calls;
    }

    Provider breaksByCreatingTheProvider() {
      return new Provider();
    }

    void allowedThroughTheInterface() {
      AllowedService.INSTALLED.orElseThrow().serve();
    }
  }
}
