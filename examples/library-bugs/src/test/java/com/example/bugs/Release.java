package com.example.bugs;

import dev.synod.junit.Simulation;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Path;

/** Loads the scenarios with another version of a library than the one on the class path. */
final class Release extends URLClassLoader {

  /** Takes the name of a jar that the build has downloaded, such as {@code failsafe-3.2.2}. */
  Release(String name) throws IOException {
    super(
        new URL[] {
          Path.of("target", "releases", name + ".jar").toRealPath().toUri().toURL(),
          Release.class.getProtectionDomain().getCodeSource().getLocation()
        },
        Release.class.getClassLoader());
  }

  Simulation.Test create(Class<? extends Simulation.Test> scenario)
      throws ReflectiveOperationException {
    return (Simulation.Test) loadClass(scenario.getName()).getConstructor().newInstance();
  }

  @Override
  protected Class<?> loadClass(String name, boolean resolve) throws ClassNotFoundException {
    if (findResource(name.replace('.', '/') + ".class") == null) {
      return super.loadClass(name, resolve);
    }
    Class<?> loaded = findLoadedClass(name);
    return loaded == null ? findClass(name) : loaded;
  }

  /** The agent reads class files to learn which fields are volatile. */
  @Override
  public URL getResource(String name) {
    URL own = findResource(name);
    return own == null ? super.getResource(name) : own;
  }
}
