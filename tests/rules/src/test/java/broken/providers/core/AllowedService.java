package broken.providers.core;

import java.util.Optional;
import java.util.ServiceLoader;

interface AllowedService {
  Optional<AllowedService> INSTALLED = ServiceLoader.load(AllowedService.class).findFirst();

  default void serve() {}
}
