package dev.synod.rules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.rules.packages.Packages.Run;
import dev.synod.testing.Integration;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.zip.ZipEntry;
import java.util.zip.ZipFile;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The Javadoc of a release, for modules with a few types. */
@Integration
class JavadocTest {

  @TempDir private Path folder;

  @Test
  void internalTypesAndPackagesHaveNoPages() throws Exception {
    Packages.copyPoms(folder);
    write("core", "shop/Internal", "package shop; public @interface Internal {}");
    write("core", "shop/Cart", "package shop; public class Cart { Till till; }");
    write("core", "shop/Till", "package shop;\n@Internal\npublic class Till {}");
    write(
        "core", "shop/stock/package-info", "@Internal\npackage shop.stock; import shop.Internal;");
    write("core", "shop/stock/Shelf", "package shop.stock; public class Shelf {}");
    write("core", "shop/stock/order/Order", "package shop.stock.order; public class Order {}");
    write("library/time", "day/Day", "package day; import shop.*;\n@Internal\npublic class Day {}");

    Run run =
        Packages.maven(
            folder,
            "-Prelease",
            "-Drevision=1",
            "-Dmaven.test.skip=true",
            "-Dcyclonedx.skip=true",
            "-pl",
            "library/time",
            "-am",
            "package");

    assertThat(run.status()).as(run.output()).isZero();
    assertThat(folder.resolve("library/time/target/synod-time-1-javadoc.jar")).isNotEmptyFile();
    try (ZipFile jar =
        new ZipFile(folder.resolve("core/target/synod-core-1-javadoc.jar").toFile())) {
      assertThat(jar.stream().map(ZipEntry::getName))
          .contains("shop/Cart.html", "shop/stock/order/Order.html")
          .doesNotContain(
              "shop/Till.html", "shop/stock/Shelf.html", "shop/stock/package-summary.html");
    }
  }

  private void write(String module, String name, String source) throws IOException {
    Path file = folder.resolve(module + "/src/main/java/" + name + ".java");
    Files.createDirectories(file.getParent());
    Files.writeString(file, source);
  }
}
