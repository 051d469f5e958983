package dev.synod.deployment.application;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.deployment.GeneratedJava;
import dev.synod.deployment.template.BuildFile;
import dev.synod.design.architecture.TransactionDesign;
import dev.synod.design.architecture.TransactionDesign.Pattern;
import dev.synod.design.architecture.TransactionDesign.Role;
import dev.synod.design.architecture.TransactionDesign.Step;
import dev.synod.testing.Large;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The class of a saga compiles against the library, whatever names the user chose. */
@Large
class SagaCodeTest {

  @TempDir private Path folder;

  private static TransactionDesign transaction(String id, Pattern pattern, Step... steps) {
    return new TransactionDesign(
        id, pattern, List.of(steps), List.of(), List.of(), List.of(), List.of());
  }

  @Test
  void aCheckoutHasItsStepsInTheirOrder() throws IOException {
    List<BuildFile> files =
        SagaCode.files(
            "shop",
            List.of(
                transaction(
                    "checkout",
                    Pattern.SAGA,
                    new Step("inventory", "reserve", "release", Role.COMPENSATABLE),
                    new Step(null, "carrier", "book", "cancel", Role.COMPENSATABLE),
                    new Step(null, "payments", "charge", "refund", Role.PIVOT),
                    new Step("orders", "place", null, Role.RETRIABLE)),
                transaction("transfer", Pattern.LOCAL)));

    assertThat(files).extracting(BuildFile::path).containsExactly("java/shop/CheckoutSaga.java");
    assertThat(files.getFirst().text())
        .containsSubsequence(
            "/** Compensates the preceding action with release. */",
            "key.compensationKeyFor(\"undoCarrierBook\")",
            "Calls payments.charge, with {@code key.keyFor(\"paymentsCharge\")}",
            "Saga.of(\"checkout\", codec)",
            ".step(\"inventory-reserve\", services::inventoryReserve, ",
            "services::undoInventoryReserve)",
            ".pivot(\"payments-charge\", services::paymentsCharge)",
            ".then(\"orders-place\", services::ordersPlace);");
    assertThat(GeneratedJava.complaints(folder, files)).isEmpty();
  }

  @Test
  void namesThatJavaDoesNotAllowCompileToo() throws IOException {
    String longName = "x".repeat(100);
    List<BuildFile> files =
        SagaCode.files(
            "class",
            List.of(
                transaction(
                    "*/ \\u002a/ @x <b>",
                    Pattern.SAGA,
                    new Step("a-b", "new", "*/", Role.COMPENSATABLE),
                    new Step("a b", "new", null, Role.COMPENSATABLE),
                    new Step(longName, "1", null, Role.RETRIABLE),
                    new Step(longName, "2", null, Role.RETRIABLE)),
                transaction(
                    "*/ \\u002a/ @x (b)", Pattern.SAGA, new Step("a", "b", null, Role.PIVOT))));

    assertThat(GeneratedJava.complaints(folder, files)).isEmpty();
    assertThat(files).extracting(BuildFile::path).doesNotHaveDuplicates();
  }
}
