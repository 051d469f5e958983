package dev.synod.clients;

import java.io.File;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The clients of one version of Spring Boot, and a class loader that runs the checks on them. */
record ClassPath(List<Path> jars, ClassLoader loader) {

  /** Spring Boot 4.2, on which this module is compiled, then 3.5 and 3.3. */
  static List<ClassPath> all() throws Exception {
    Path resolved = Path.of("boot-3", "target");
    List<Path> older = paths(Files.readString(resolved.resolve("boot-3.5.txt")));
    List<Path> oldest = new ArrayList<>();
    try (Stream<Path> replacements = Files.list(resolved.resolve("boot-3.3"))) {
      replacements.forEach(oldest::add);
    }
    List<String> replaced = oldest.stream().map(ClassPath::artifact).toList();
    older.stream().filter(jar -> !replaced.contains(artifact(jar))).forEach(oldest::add);
    List<Path> own = paths(System.getProperty("java.class.path"));
    return List.of(
        new ClassPath(own, ClassPath.class.getClassLoader()), isolated(older), isolated(oldest));
  }

  private static List<Path> paths(String classPath) {
    return Stream.of(classPath.strip().split(File.pathSeparator)).map(Path::of).toList();
  }

  private static ClassPath isolated(List<Path> jars) throws MalformedURLException {
    List<URL> urls = new ArrayList<>();
    urls.add(ClassPath.class.getProtectionDomain().getCodeSource().getLocation());
    for (Path jar : jars) {
      urls.add(jar.toUri().toURL());
    }
    ClassLoader jdk = ClassLoader.getPlatformClassLoader();
    return new ClassPath(jars, new URLClassLoader(urls.toArray(URL[]::new), jdk));
  }

  private static String artifact(Path jar) {
    return jar.getFileName().toString().replaceFirst("(-jvm)?-\\d.*", "");
  }

  /** Whether it has the artifact in this major and minor version. */
  boolean has(String artifact, String version) {
    String name = Pattern.quote(artifact) + "(-jvm)?-" + Pattern.quote(version) + "\\..*";
    return jars.stream().anyMatch(jar -> jar.getFileName().toString().matches(name));
  }

  /** Runs this class path's own copy of a check. */
  String run(Method check, String setting) throws Throwable {
    Thread thread = Thread.currentThread();
    ClassLoader before = thread.getContextClassLoader();
    thread.setContextClassLoader(loader);
    try {
      Class<?> type = loader.loadClass(Setting.class.getName());
      var constructor = type.getDeclaredConstructor(String.class);
      Method copy =
          loader
              .loadClass(check.getDeclaringClass().getName())
              .getDeclaredMethod(check.getName(), type);
      constructor.setAccessible(true);
      copy.setAccessible(true);
      return (String) copy.invoke(null, constructor.newInstance(setting));
    } catch (InvocationTargetException thrown) {
      throw thrown.getCause();
    } finally {
      thread.setContextClassLoader(before);
    }
  }
}
