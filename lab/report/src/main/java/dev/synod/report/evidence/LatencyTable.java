package dev.synod.report.evidence;

import dev.synod.core.evidence.Evidence.Percentiles;
import dev.synod.report.html.Element;
import dev.synod.report.html.Markup;
import dev.synod.report.html.Numbers;
import dev.synod.report.html.Table;
import dev.synod.report.html.Table.Column;
import dev.synod.report.plot.LatencyPlot;
import dev.synod.report.plot.LatencyPlot.Row;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.function.ToDoubleFunction;
import org.jspecify.annotations.Nullable;

/** Latencies by region as a plot and a table. */
public final class LatencyTable {

  private static final String NOTHING = "–";

  private final List<Row> rows;
  private final boolean predicted;
  private final boolean simulated;
  private final List<Column> heads = new ArrayList<>();
  private final List<Function<Row, Markup>> cells = new ArrayList<>();

  private LatencyTable(List<Row> rows) {
    this.rows = rows;
    this.predicted = rows.stream().anyMatch(row -> row.predicted() != null);
    this.simulated = rows.stream().anyMatch(row -> row.simulated() != null);
  }

  /** The plot and the table; only the table without a simulation. */
  public static Element of(String subject, List<Row> rows) {
    LatencyTable latencies = new LatencyTable(rows);
    Element table = latencies.table(subject);
    return latencies.simulated
        ? Element.of("figure", LatencyPlot.of(rows), LatencyPlot.legend(rows), table)
        : Element.of("figure", table);
  }

  private Element table(String subject) {
    column(Column.names("Region"), row -> Markup.text(row.region()));
    column(Column.words("Operation"), row -> Markup.text(row.operation()));
    both("p50", Percentiles::p50Millis);
    both("p99", Percentiles::p99Millis);
    Column[] columns = heads.toArray(new Column[0]);
    String of = " of " + subject + " by region, in milliseconds";
    Table table =
        simulated
            ? Table.broad("Latency" + of, columns)
            : Table.narrow("Predicted latency" + of, columns);
    for (Row row : rows) {
      table.row(cells.stream().map(cell -> cell.apply(row)).toArray());
    }
    return table.drawn();
  }

  private void column(Column head, Function<Row, Markup> cell) {
    heads.add(head);
    cells.add(cell);
  }

  /** Columns for a percentile: predicted, simulated and the difference. */
  private void both(String name, ToDoubleFunction<Percentiles> percentile) {
    if (predicted) {
      column(
          Column.numbers(simulated ? name + " predicted" : name),
          row -> millis(of(row.predicted(), percentile)));
    }
    if (simulated) {
      column(
          Column.numbers(predicted ? "simulated" : name),
          row -> millis(of(row.simulated(), percentile)));
    }
    if (predicted && simulated) {
      column(
          Column.numbers("difference"),
          row -> difference(of(row.predicted(), percentile), of(row.simulated(), percentile)));
    }
  }

  private static <T> @Nullable Double of(@Nullable T of, ToDoubleFunction<T> percentile) {
    return of == null ? null : Double.valueOf(percentile.applyAsDouble(of));
  }

  private static Markup millis(@Nullable Double millis) {
    return Markup.text(millis == null ? NOTHING : Numbers.millis(millis));
  }

  private static Markup difference(@Nullable Double predicted, @Nullable Double simulated) {
    return Markup.text(
        predicted == null || simulated == null
            ? NOTHING
            : Numbers.difference(simulated, predicted));
  }
}
