package dev.synod.advisor.writer;

import dev.synod.design.architecture.Design.Subject;
import dev.synod.design.architecture.Design.Undecided;
import dev.synod.design.requirements.DataClass;
import dev.synod.design.requirements.DataClass.Elsewhere;
import dev.synod.design.requirements.DataClass.Purpose;
import dev.synod.design.requirements.Requirements;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Names what a design does not cover, and what usually does that beside the database. */
final class BesideTheDatabase {

  /** In the description of a class: what its reads are for. */
  private static final Pattern REPORTS =
      Pattern.compile("(?i)\\b(dashboards?|analytics|reports?|statistics|aggregat\\w+)\\b");

  private BesideTheDatabase() {}

  static List<Undecided> uses(Requirements requirements) {
    List<Undecided> uses = new ArrayList<>();
    for (DataClass data : requirements.dataClasses()) {
      for (Elsewhere each : data.elsewhere()) {
        uses.add(
            new Undecided(
                Subject.REQUIREMENT, data.id() + "." + each.id(), reason(each.purpose())));
      }
      // A report over a range usually reads all of its values.
      Matcher report = REPORTS.matcher(data.description() == null ? "" : data.description());
      if (data.rangeScans() && data.elsewhere().isEmpty() && report.find()) {
        uses.add(
            new Undecided(
                Subject.REQUIREMENT,
                data.id() + ".ops",
                "The description speaks of %s, and these latencies are for reads of a few values."
                        .formatted(report.group())
                    + " If a read counts or sums up many, give it kind: aggregate. "
                    + reason(Purpose.AGGREGATE)));
      }
    }
    return uses;
  }

  private static String reason(Purpose purpose) {
    return switch (purpose) {
      case AGGREGATE ->
          "This design does not cover counting and summing up many values. Usually a column store"
              + " such as ClickHouse does that beside the database, which sends it the changes in"
              + " batches (https://github.com/ClickHouse/postgres-clickhouse-stack). Data that only"
              + " reports read need not be in the database at all.";
      case SEARCH ->
          "This design does not cover search in texts. The text search of PostgreSQL or MySQL is"
              + " enough for some; otherwise a search engine such as OpenSearch usually stands"
              + " beside the database (https://docs.opensearch.org/latest/getting-started/intro/).";
      case REPLAY ->
          "This design does not cover event logs. Usually Kafka or a similar log stands beside the"
              + " database, keeps all changes in order, and lets each consumer read at its own pace"
              + " (https://kafka.apache.org/36/getting-started/introduction). For one consumer, a"
              + " table with kind: take is enough.";
    };
  }
}
