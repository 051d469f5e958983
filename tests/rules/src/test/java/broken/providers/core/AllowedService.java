package broken.providers.core;

import java.util.Optional;
import java.util.ServiceLoader;

interface AllowedService {
  Optional<AllowedService> INSTALLED = load();

  private static Optional<AllowedService> load() {
    return ServiceLoader.load(AllowedService.class).findFirst();
  }

  default void serve() {}
}
