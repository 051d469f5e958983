package dev.synod.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import dev.synod.design.architecture.ClassDesign.Scheme;
import dev.synod.design.architecture.Deployment.Role;
import dev.synod.testing.Large;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each way to run PostgreSQL keeps vacuum from canceling a long read on a standby. */
@Large
class StandbyFeedbackTest {

  private static String file(String id, String type, String name, String duration) {
    return new Sample(
            id,
            "PostgreSQL",
            "17",
            Scheme.PRIMARY_STANDBY,
            2,
            List.of("report"),
            Sample.machine("a", Role.PRIMARY).of(type),
            Sample.machine("b", Role.VOTER).of(type),
            Sample.machine("c", id.startsWith("cloudnativepg") ? Role.VOTER : Role.READER).of(type))
        .files(
            """
            system: shop
            regions: [eu-west-1]
            dataClasses: [{id: orders, ops: [{id: report, kind: read, rate: 1, durationMs: %s}]}]
            """
                .formatted(duration))
        .text(id + "/" + name);
  }

  @ParameterizedTest
  @CsvSource({
    "postgresql-synchronous, m6i.large, synod.conf",
    "patroni-synchronous, m6i.large, patroni.yml",
    "cloudnativepg, m6i.large, cluster.yaml",
    "rds-postgresql, db.m7g.large, main.tf",
    "cloud-sql-postgresql, db-custom-2-8192, main.tf",
    "azure-postgresql, Standard_D2ds_v5, main.tf"
  })
  void onlyALongReadTurnsFeedbackOn(String id, String type, String name) {
    assertThat(file(id, type, name, "10min"))
        .containsPattern("hot_standby_feedback\\W+(value\\W+)?(on|1)\\b");
    assertThat(file(id, type, name, "100ms")).doesNotContain("hot_standby_feedback");
  }
}
