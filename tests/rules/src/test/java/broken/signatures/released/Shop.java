package broken.signatures.released;

import java.util.List;

/** Each is changed or removed in the other package, but for what is allowed. */
public interface Shop {

  void removed(int reason);

  List<String> otherResult();

  void otherArgument(List<String> names);

  void throwing();

  void allowed();

  record OneMoreComponent(String name) {}

  abstract class Counter {
    protected Counter() {}

    public void nowAbstract() {}

    protected void removed() {}

    void allowedRemoved() {}
  }

  class NowAbstract {}

  final class Shelf {
    public <T extends Record> void allowedUnbounded(Class<T> type) {}

    public <T> void bounded(Class<T> type) {}
  }

  /** Only this package implements it. */
  sealed interface Answer {
    record Yes() implements Answer {}
  }
}
