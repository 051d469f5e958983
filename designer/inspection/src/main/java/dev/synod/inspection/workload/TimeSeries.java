package dev.synod.inspection.workload;

import dev.synod.inspection.server.Schema;
import dev.synod.inspection.server.Schema.Table;
import dev.synod.inspection.sql.NotableColumns;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A table of measurements or events: its rows have a time, and nothing updates or refers to them.
 *
 * @param key the columns that identify a series, and then the time
 */
record TimeSeries(String table, List<String> key) {

  /** Examines the largest of these tables, which decides how their data class is stored. */
  static Optional<TimeSeries> among(List<Table> tables, Observation observation) {
    Table table = Collections.max(tables, Comparator.comparingLong(Table::rows));
    String name = table.name();
    Schema schema = observation.schema();
    if (observation.rates(name).updates() > 0
        || observation.means().getOrDefault(name, Rates.NONE).updates() > 0
        || schema.references().stream().anyMatch(each -> each.parent().equals(name))) {
      return Optional.empty();
    }
    List<String> series =
        table.key().size() > 1
            ? table.key()
            : schema.references().stream()
                .filter(each -> each.table().equals(name))
                .map(Schema.Reference::columns)
                .findFirst()
                .orElse(table.key());
    return schema.columns().stream()
        .filter(each -> each.table().equals(name))
        .map(Schema.Column::name)
        .filter(NotableColumns.TIME::matches)
        .findFirst()
        .map(time ->
            new TimeSeries(
                name,
                Stream.concat(series.stream().filter(each -> !each.equals(time)), Stream.of(time))
                    .toList()));
  }
}
