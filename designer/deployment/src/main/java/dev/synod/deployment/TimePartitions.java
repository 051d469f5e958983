package dev.synod.deployment;

import dev.synod.deployment.Cluster.StoredClass;
import java.util.Optional;

/**
 * A large time series in PostgreSQL, with a partition for each day or month. Dropping one is much
 * less work than deleting its rows.
 *
 * @param column the time in the key
 */
record TimePartitions(Table table, String column) {

  /** Smaller tables are as fast in one piece. */
  private static final double LEAST_GB = 100;

  /** Values that stay longer would have too many partitions of a day. */
  private static final long MOST_SECONDS_BY_DAY = 100 * 86_400;

  /** Values that expire sooner would stay much longer than they should. */
  private static final long LEAST_SECONDS = 7 * 86_400;

  /** Leaves room for the date in PostgreSQL's 63 letters. */
  private static final int LONGEST_NAME = 50;

  private static final Dialect SQL = Dialect.POSTGRESQL;

  /** Empty where an index without the time keeps values unique, which partitions cannot have. */
  static Optional<TimePartitions> of(StoredClass stored) {
    Table table = stored.table();
    String column = table.timeInKey();
    Double gigabytes = stored.data().storageGb();
    Long seconds = table.expirySeconds();
    boolean large =
        gigabytes != null && gigabytes >= LEAST_GB && (seconds == null || seconds >= LEAST_SECONDS);
    boolean indexed = !table.uniques().isEmpty() || !table.sequences().isEmpty();
    return column == null || !large || indexed || table.name().length() > LONGEST_NAME
        ? Optional.empty()
        : Optional.of(new TimePartitions(table, column));
  }

  /** What follows the columns of the table. */
  String clause() {
    return " PARTITION BY RANGE (%s)".formatted(SQL.name(column));
  }

  private String period() {
    Long seconds = table.expirySeconds();
    return seconds != null && seconds <= MOST_SECONDS_BY_DAY ? "day" : "month";
  }

  private String other() {
    return SQL.name(table.name() + "_other");
  }

  private String procedure() {
    return SQL.name(table.name() + "_partitions");
  }

  /** The first partitions, and the procedure that makes the next ones. */
  String schema() {
    return """

    -- For times that have no partition.
    CREATE TABLE %1$s PARTITION OF %2$s DEFAULT;
    CREATE PROCEDURE %3$s(since timestamptz DEFAULT now()) LANGUAGE plpgsql
    SET timezone = 'UTC' SET lock_timeout = '250ms' AS $partitions$
    DECLARE
      step constant interval := '1 %4$s';
      first timestamptz;
      part text;
      written_lately boolean;
    BEGIN
      FOR first IN SELECT generate_series(date_trunc('%4$s', since), now() + 7 * step, step) LOOP
        part := %5$s || to_char(first, 'YYYYMMDD');
        CONTINUE WHEN to_regclass(quote_ident(part)) IS NOT NULL;
        LOCK TABLE %1$s IN EXCLUSIVE MODE;
        EXECUTE format('CREATE TABLE %%I (LIKE %%I INCLUDING ALL)', part, %6$s);
        EXECUTE format(
          'WITH moved AS (DELETE FROM %%I WHERE %%I >= $1 AND %%2$I < $2 RETURNING *)'
          ' INSERT INTO %%3$I SELECT * FROM moved', %7$s, %8$s, part) USING first, first + step;
        EXECUTE format('ALTER TABLE %%I ATTACH PARTITION %%I FOR VALUES FROM (%%L) TO (%%L)',
          %6$s, part, first, first + step);
      END LOOP;
    %9$sEND $partitions$;
    CALL %3$s();
    """
        .formatted(
            other(),
            SQL.name(table.name()),
            procedure(),
            period(),
            Dialect.literal(table.name() + "_"),
            Dialect.literal(table.name()),
            Dialect.literal(table.name() + "_other"),
            Dialect.literal(column),
            expiry());
  }

  /** A partition stays while somebody has written one of its values lately. */
  private String expiry() {
    Long seconds = table.expirySeconds();
    return seconds == null
        ? ""
        : """
          DELETE FROM %1$s WHERE %2$s < now() - %3$s;
          FOR part IN
            SELECT relname FROM pg_inherits JOIN pg_class ON oid = inhrelid
            WHERE inhparent = %4$s::regclass AND relname ~ '_[0-9]{8}$'
              AND right(relname, 8) <= to_char(now() - %3$s - step, 'YYYYMMDD')
          LOOP
            -- Looks again with the lock, which stops all calls.
            FOR look IN 1..2 LOOP
              EXECUTE format('SELECT EXISTS (SELECT FROM %%I WHERE %2$s >= $1)', part)
                INTO written_lately USING now() - %3$s;
              EXIT WHEN written_lately;
              LOCK TABLE ONLY %5$s;
            END LOOP;
            IF NOT written_lately THEN
              EXECUTE format('DROP TABLE %%I', part);
            END IF;
          END LOOP;
        """
            .formatted(
                other(),
                SQL.name(Table.WRITTEN),
                SQL.seconds(seconds),
                Dialect.literal(SQL.name(table.name())),
                SQL.name(table.name()));
  }

  /** What the service has to do, in Markdown. */
  String instructions() {
    return """

    The table has a partition for each %1$s of %2$s, in UTC. Run this each day: it makes the next \
    seven%3$s. Other calls wait for it meanwhile. It gives up if it waits 250 ms for a lock; \
    run it again then.

    ```sql
    CALL %4$s();
    ```

    Before you load older values, call it with their earliest time as the argument.%5$s
    """
        .formatted(
            period(),
            Escape.code(column),
            table.expirySeconds() == null
                ? ""
                : ", and drops those whose values were all written more than %d s ago"
                    .formatted(table.expirySeconds()),
            procedure(),
            table.expirySeconds() == null
                ? " To delete a month, drop its table, such as %s."
                    .formatted(Escape.code(table.name() + "_20270101"))
                : " Expired values stay until their partition is dropped: a %s longer, or more"
                        .formatted(period())
                    + " after a late write. If they have to go at once, delete them too. "
                    + new SqlOrders(SQL).expiry(table).stripTrailing());
  }
}
