package dev.synod.inspection.postgres;

import dev.synod.inspection.server.Finding.Danger;
import dev.synod.inspection.server.Urgency;
import dev.synod.inspection.sql.Check;
import dev.synod.inspection.sql.Check.Judgement;
import dev.synod.inspection.sql.ReadingSession;
import dev.synod.inspection.sql.Row;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Finds generated ids that run out, by the mean number of inserts a day. */
final class GeneratedIds {

  private static final double MOST_PERCENT = 70;
  private static final double CRITICAL_PERCENT = 95;
  private static final double FEWEST_DAYS = 365;

  /** A mean of fewer days is mostly the first import. */
  private static final double DAYS_OF_A_MEAN = 7;

  private static final double MOST_DAYS_SHOWN = 36_500;

  /**
   * The server keeps a lock for each sequence that was read, in a table that all sessions share.
   */
  private static final int SEQUENCES_OF_A_QUERY = 500;

  private static final String LIMITS =
      """
      select oid::int8 as last from (
        select seqrelid as oid, row_number() over (order by seqrelid desc) as n from pg_sequence) s
      where mod(n, %d) = 1 order by 1
      """
          .formatted(SEQUENCES_OF_A_QUERY);

  /**
   * A column owns its sequence, or only names it in its default. A foreign key has to hold the same
   * values, and may have a narrower type. A sequence without a value was never used, or cannot be
   * seen.
   */
  private static final String COLUMNS =
      """
      with recursive owners as materialized (
        select objid as sequence, refobjid as tab, refobjsubid as col from pg_depend
        where classid = 'pg_class'::regclass and deptype in ('a', 'i') and refobjsubid > 0
        union
        select d.refobjid, e.adrelid, e.adnum from pg_attrdef e
        join pg_depend d on d.classid = 'pg_attrdef'::regclass and d.objid = e.oid
        join pg_class r on r.oid = e.adrelid and not r.relispartition
        where d.refclassid = 'pg_class'::regclass and d.refobjsubid = 0),
      links as materialized (
        select conrelid, confrelid, unnest(conkey) as col, unnest(confkey) as parent_col
        from pg_constraint where contype = 'f' and conparentid = 0),
      uses as (
        select sequence, tab, col, tab as origin from owners
        union
        select u.sequence, k.conrelid, k.col::int, u.origin
        from uses u join links k on k.confrelid = u.tab and k.parent_col = u.col)
      select a.attrelid::regclass::text || '.' || a.attname as name, p.seen, c.days, m.most,
             case when v.last is null and has_sequence_privilege(s.seqrelid, 'select')
                  then s.seqrelid::regclass::text end as uncalled,
             (100.0 * v.last / m.most)::float8 as percent,
             ((m.most - v.last) / nullif(t.n_tup_ins / c.days, 0))::float8 as left_days
      from pg_sequence s
      join uses u on u.sequence = s.seqrelid
      join pg_attribute a on a.attrelid = u.tab and a.attnum = u.col
      left join pg_stat_user_tables t on t.relid = u.origin
      cross join (select extract(epoch from now() - stats_reset)::float8 / 86400 as days
                  from pg_stat_archiver) c,
      lateral (select has_sequence_privilege(s.seqrelid, 'select, usage') as seen) p,
      lateral (select case when p.seen then pg_sequence_last_value(s.seqrelid) end as last) v,
      lateral (select least(s.seqmax, case a.atttypid when 'int2'::regtype then 32767
                 when 'int4'::regtype then 2147483647 else 9223372036854775807 end) as most) m
      where s.seqincrement > 0 and not (s.seqcycle and s.seqmax = m.most)
        and (u.tab = u.origin or m.most < s.seqmax)
      """;

  private GeneratedIds() {}

  static final Check<ReadingSession> CHECK =
      new Check<>(
          "sequences",
          "Sequence exhaustion",
          Danger.LIMIT,
          "70% of the column's range, or one year left at the average insert rate",
          "migrate the column to bigint: add a column, sync it with a trigger, backfill and swap",
          session -> judge(columns(session)));

  /** Asks for the sequences in parts, each in a transaction of its own. */
  private static List<Row> columns(ReadingSession session) {
    List<Row> columns = new ArrayList<>();
    long before = 0;
    for (Row part : session.ask(LIMITS)) {
      String range =
          " and s.seqrelid > %d and s.seqrelid <= %d".formatted(before, part.count("last"));
      columns.addAll(withPositions(session, session.ask(COLUMNS + range)));
      before = part.count("last");
    }
    columns.sort(Comparator.comparingDouble(column -> -column.number("percent")));
    return columns;
  }

  /** After RESTART WITH, only the sequence itself shows its position. */
  private static List<Row> withPositions(ReadingSession session, List<Row> columns) {
    List<Row> all = new ArrayList<>(columns);
    List<String> queries = new ArrayList<>();
    for (int index = 0; index < all.size(); index++) {
      if (all.get(index).has("uncalled")) {
        queries.add(
            "select %d as n, last_value from %s".formatted(index, all.get(index).text("uncalled")));
      }
    }
    if (!queries.isEmpty()) {
      for (Row position : session.ask(String.join(" union all ", queries))) {
        Row column = all.get((int) position.count("n"));
        Map<String, @Nullable Object> values = new TreeMap<>(column.values());
        values.put("percent", 100 * position.number("last_value") / column.number("most"));
        all.set((int) position.count("n"), new Row(values));
      }
    }
    return all;
  }

  static Judgement judge(List<Row> columns) {
    List<Row> full =
        columns.stream()
            .filter(GeneratedIds::isNearlyFull)
            .sorted(Comparator.comparing(GeneratedIds::urgency, Urgency.MOST_URGENT_FIRST))
            .toList();
    if (!full.isEmpty()) {
      String more = full.size() == 1 ? "" : ", and %,d more".formatted(full.size() - 1);
      return Judgement.of(true, state(full.getFirst()) + more).failing(urgency(full.getFirst()));
    }
    long hidden = columns.stream().filter(row -> !row.is("seen")).count();
    if (hidden > 0) {
      return Judgement.unknown(
          "no privilege to read %,d of %,d sequences".formatted(hidden, columns.size()));
    }
    return Judgement.of(false, columns.isEmpty() ? "no generated IDs" : state(columns.getFirst()));
  }

  private static boolean isNearlyFull(Row column) {
    return column.number("percent") >= MOST_PERCENT
        || (hasMean(column) && column.number("left_days") < FEWEST_DAYS);
  }

  private static boolean hasMean(Row column) {
    return column.has("left_days") && column.number("days") >= DAYS_OF_A_MEAN;
  }

  private static String state(Row column) {
    String used = "%s: %.0f%% used".formatted(column.text("name"), column.number("percent"));
    return column.number("percent") < 100
            && hasMean(column)
            && column.number("left_days") < MOST_DAYS_SHOWN
        ? "%s, exhausted in %,.0f days".formatted(used, column.number("left_days"))
        : used;
  }

  private static Urgency urgency(Row column) {
    double percent = column.number("percent");
    boolean dated = hasMean(column) && column.number("left_days") < MOST_DAYS_SHOWN;
    return percent >= 100
        ? Urgency.NOW
        : Urgency.Soon.exhausted(
            dated ? column.number("left_days") : null, percent >= CRITICAL_PERCENT);
  }
}
