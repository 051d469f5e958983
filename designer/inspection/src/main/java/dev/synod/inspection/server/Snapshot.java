package dev.synod.inspection.server;

import java.util.Collections;
import java.util.Map;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * The counters of a server at one moment.
 *
 * @param seconds the server's clock, in seconds since 1970
 * @param epoch changes when the counters begin again from zero
 * @param since when they began, in seconds since 1970; null if unknown
 * @param checksCounted whether the scans of a table include those by which the server checks
 *     references to it
 * @param tables the counters of each table, or only those of {@link #SERVER}
 * @param writeTransactions of the whole server; null if the engine does not count them
 * @param queries of the whole server, if its scans count rows instead of searches; otherwise null
 */
public record Snapshot(
    double seconds,
    String epoch,
    @Nullable Double since,
    boolean checksCounted,
    Map<String, Counters> tables,
    @Nullable Long writeTransactions,
    @Nullable Long queries) {

  /** Stands for all tables of a server that does not count for each of them. */
  public static final String SERVER = "the whole server";

  public Snapshot {
    tables = Collections.unmodifiableMap(new TreeMap<>(tables));
  }

  /** The counters of a server that has no totals to compare them with. */
  public Snapshot(
      double seconds,
      String epoch,
      @Nullable Double since,
      boolean checksCounted,
      Map<String, Counters> tables) {
    this(seconds, epoch, since, checksCounted, tables, null, null);
  }

  /**
   * What was done to a table since the counters began.
   *
   * @param scans searches for rows, also those of the server itself
   * @param fetched the rows that the scans visited
   * @param rechecks the scans by which the server looked for a deleted key again
   */
  public record Counters(
      long scans, long inserts, long updates, long deletes, long fetched, long rechecks) {

    public static final Counters NONE = new Counters(0, 0, 0, 0);

    /** The counters of an engine that counts scans and changes in the same unit. */
    public Counters(long scans, long inserts, long updates, long deletes) {
      this(scans, inserts, updates, deletes, scans, 0);
    }

    public Counters minus(Counters other) {
      return new Counters(
          scans - other.scans,
          inserts - other.inserts,
          updates - other.updates,
          deletes - other.deletes,
          fetched - other.fetched,
          rechecks - other.rechecks);
    }

    public Counters plus(Counters other) {
      return new Counters(
          scans + other.scans,
          inserts + other.inserts,
          updates + other.updates,
          deletes + other.deletes,
          fetched + other.fetched,
          rechecks + other.rechecks);
    }
  }
}
