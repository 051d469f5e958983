package dev.synod.inspection.sql;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.inspection.server.Schema.Bound;
import dev.synod.testing.Large;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Large
class CheckConstraintTest {

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          CHECK ((stock >= 0))                              | stock>=0
          CHECK ((balance > (0)::numeric))                  | balance>0
          CHECK ((stock >= '-5'::integer)) NOT VALID        | stock>=-5
          CHECK (((rating >= 1) AND (rating <= 5)))         | rating>=1 rating<=5
          CHECK (((price)::numeric >= (0)::numeric))        | price>=0
          ((`stock` >= 0) and (`stock` < 1000000))          | stock>=0 stock<1000000
          CHECK (((kind)::text = ANY (ARRAY['a'::text])))   | ''
          CHECK ((("from" <= until)))                       | ''
          CHECK (((stock >= 0) OR (kind = 2)))              | ''
          CHECK ((NOT (stock >= 0)))                        | ''
          """)
  void boundsAreFound(String definition, String expected) {
    assertThat(
            CheckConstraint.bounds("t", "c", definition).stream()
                .map(Bound.class::cast)
                .map(bound -> bound.column() + bound.comparison() + bound.limit()))
        .containsExactly(expected.isEmpty() ? new String[0] : expected.split(" "));
  }
}
