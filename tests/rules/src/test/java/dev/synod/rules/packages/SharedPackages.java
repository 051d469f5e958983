package dev.synod.rules.packages;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ExtensionContext.Namespace;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolutionException;
import org.junit.jupiter.api.extension.ParameterResolver;

/** Supplies {@link Packages} that are built once for all test classes, and deleted afterwards. */
final class SharedPackages implements ParameterResolver {

  @Override
  public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
    return parameter.getParameter().getType() == Packages.class;
  }

  @Override
  public Packages resolveParameter(ParameterContext parameter, ExtensionContext context) {
    return context
        .getRoot()
        .getStore(Namespace.GLOBAL)
        .computeIfAbsent(Built.class, type -> build(), Built.class)
        .packages();
  }

  private static Built build() {
    try {
      return new Built(Packages.make(Files.createTempDirectory("synod-packages")));
    } catch (IOException | InterruptedException failure) {
      throw new ParameterResolutionException("the packages were not built", failure);
    }
  }

  private record Built(Packages packages) implements AutoCloseable {
    @Override
    public void close() throws IOException {
      try (Stream<Path> files = Files.walk(packages.directory())) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      }
    }
  }
}
