package dev.synod.rehearsal.workload;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.document.DocumentException;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ColumnsTest {

  private static final String REQUIREMENTS =
      """
      system: shop
      regions: [eu-west-1]
      dataClasses:
        - id: shelves
          ops: [{id: look, kind: read, rate: 1}, {id: fill, kind: insert, rate: 1}]
          invariants:
            - {id: least, expr: boxes >= %s, type: lower-bound, ops: [fill]}
            - {id: most, expr: boxes <= %s, type: upper-bound, ops: [fill]}
      """;

  @ParameterizedTest
  @CsvSource({"0, 5, 2", "-5, 0, -3", "3, 3, 3", "0.5, 1.0, 0.7"})
  void aNumberBetweenWholeBoundsIsWhole(String least, String most, String number)
      throws DocumentException {
    DataSet shelves = SampleData.of(REQUIREMENTS.formatted(least, most)).getFirst();

    assertThat(shelves.columns().fresh("shelf", "text")).containsEntry("boxes", number);
  }
}
