package dev.synod.clients;

import java.io.IOException;
import java.io.InputStream;
import java.util.List;

/**
 * A class path without some libraries. Spring looks for them once, in static initializers, so the
 * packages that do this are defined again.
 */
final class HidingLoader extends ClassLoader {

  private static final List<String> DEFINED_AGAIN =
      List.of(
          "org.springframework.web.client.",
          "org.springframework.boot.web.client.",
          "org.springframework.boot.http.client.",
          "org.springframework.boot.restclient.");

  private final List<String> hidden;

  HidingLoader(List<String> hiddenPackages) {
    super(HidingLoader.class.getClassLoader());
    this.hidden = List.copyOf(hiddenPackages);
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (hidden.stream().anyMatch(name::startsWith)) {
      throw new ClassNotFoundException(name);
    }
    if (DEFINED_AGAIN.stream().noneMatch(name::startsWith)) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    if (loaded != null) {
      return loaded;
    }
    try (InputStream in = getResourceAsStream(name.replace('.', '/') + ".class")) {
      if (in == null) {
        throw new ClassNotFoundException(name);
      }
      byte[] bytes = in.readAllBytes();
      return defineClass(name, bytes, 0, bytes.length);
    } catch (IOException failure) {
      throw new ClassNotFoundException(name, failure);
    }
  }
}
