package dev.synod.cli.prove;

import dev.synod.cli.terminal.BadInputException;
import dev.synod.cli.terminal.InputFiles;
import dev.synod.core.protocol.Family;
import dev.synod.prover.scenario.Scenario;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.MalformedURLException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.security.NoSuchAlgorithmException;
import java.util.HexFormat;
import java.util.List;
import java.util.ServiceConfigurationError;
import java.util.ServiceLoader;
import java.util.function.IntSupplier;
import java.util.stream.Collectors;
import java.util.zip.ZipException;
import java.util.zip.ZipFile;

/** The protocols in the jars that {@code --jar} names. */
final class OwnProtocols implements AutoCloseable {

  private static final String LOADER = "jar";
  private static final String SERVICES = "META-INF/services/" + Family.class.getName();
  private static final int HASH_LETTERS = 12;

  private final List<Path> jars;
  private final String hash;
  private final URLClassLoader loader;

  /** Opens jars: the protocol's, and those of libraries that it needs. */
  OwnProtocols(List<Path> jars) {
    this.jars = List.copyOf(jars);
    JdkLogCapture.install();
    try {
      MessageDigest digest = MessageDigest.getInstance("SHA-256");
      URL[] addresses = new URL[jars.size()];
      for (int at = 0; at < addresses.length; at++) {
        digest.update(content(jars.get(at)));
        addresses[at] = jars.get(at).toUri().toURL();
      }
      hash = HexFormat.of().formatHex(digest.digest()).substring(0, HASH_LETTERS);
      loader = new URLClassLoader(LOADER, addresses, Family.class.getClassLoader());
    } catch (NoSuchAlgorithmException | MalformedURLException impossible) {
      throw new IllegalStateException(impossible);
    }
  }

  private static byte[] content(Path jar) {
    try {
      byte[] content = Files.readAllBytes(jar);
      new ZipFile(jar.toFile()).close();
      return content;
    } catch (ZipException other) {
      throw new BadInputException(jar + ": not a JAR file");
    } catch (IOException broken) {
      throw InputFiles.unreadable(jar, broken);
    }
  }

  /** The protocol with this name. It may have the name of one of Synod's own. */
  Family named(String name) {
    List<Family> all = families();
    if (all.isEmpty()) {
      throw new BadInputException(
          "%s: no protocol found. List your Family class in %s.".formatted(names(), SERVICES));
    }
    return all.stream()
        .filter(family -> family.name().equals(name))
        .findFirst()
        .orElseThrow(() ->
            BadInputException.notOneOf(
                names(), "protocol", name, all.stream().map(Family::name).toList()));
  }

  private List<Family> families() {
    try {
      return ServiceLoader.load(Family.class, loader).stream()
          .filter(provider -> loader.equals(provider.type().getClassLoader()))
          .map(ServiceLoader.Provider::get)
          .toList();
    } catch (ServiceConfigurationError | LinkageError broken) {
      Throwable cause = broken.getCause();
      throw new BadInputException(
          ("%s: cannot load the protocol: %s. Each class listed in %s must be public and"
                  + " have a public no-argument constructor.")
              .formatted(names(), cause == null ? broken.getMessage() : cause, SERVICES));
    }
  }

  /** A scenario that names the jars, so that results of other code are not continued. */
  Scenario described(Scenario scenario) {
    return ChangedScenario.described(
        scenario,
        ", code " + hash,
        jars.stream()
            .map(jar -> " --jar " + Scenario.quoted(jar.toString()))
            .collect(Collectors.joining()));
  }

  /** Does work with these protocols. An exception from their code is no defect of Synod. */
  int run(IntSupplier work) {
    try {
      return work.getAsInt();
    } catch (RuntimeException | LinkageError | AssertionError | StackOverflowError thrown) {
      for (Throwable cause = thrown; cause != null; cause = cause.getCause()) {
        for (StackTraceElement frame : cause.getStackTrace()) {
          if (LOADER.equals(frame.getClassLoaderName())) {
            throw new BadInputException(
                "%s: the protocol threw %s at %s%s"
                    .formatted(names(), cause, frame, remedy(cause)));
          }
        }
      }
      throw thrown;
    }
  }

  private static String remedy(Throwable cause) {
    return cause instanceof LinkageError
        ? ". Compile it against this version of Synod, and pass each library that it"
            + " needs with --jar."
        : "";
  }

  private String names() {
    return jars.stream().map(Path::toString).collect(Collectors.joining(", "));
  }

  @Override
  public void close() {
    try {
      loader.close();
    } catch (IOException broken) {
      throw new UncheckedIOException(broken);
    }
  }
}
