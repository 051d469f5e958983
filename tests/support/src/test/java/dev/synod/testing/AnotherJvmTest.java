package dev.synod.testing;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.util.List;
import org.junit.jupiter.api.Test;

class AnotherJvmTest {

  /** Prints a property and the arguments; without arguments it fails. */
  public static void main(String[] arguments) {
    System.out.println(System.getProperty("given"));
    System.out.println(String.join(" ", arguments));
    System.exit(arguments.length == 0 ? 3 : 0);
  }

  @Test
  void programGetsOptionsAndArguments() throws Exception {
    assertThat(AnotherJvm.run(AnotherJvmTest.class, List.of("-Dgiven=option"), "a b", "c"))
        .containsExactly("option", "a b c");
  }

  @Test
  @Large
  void failureIsReportedWithItsOutput() {
    assertThatThrownBy(() -> AnotherJvm.run(AnotherJvmTest.class, List.of("-Dgiven=option")))
        .isInstanceOf(AssertionError.class)
        .hasMessageStartingWith(AnotherJvmTest.class.getName() + " ended with status 3: option");
  }
}
