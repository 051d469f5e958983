/**
 * A coordination store backed by an embedded H2 database. It requires only a file, and no server.
 *
 * <pre>{@code
 * try (H2Store store = H2Store.open(Path.of("data", "coordination"), Durability.POWER_LOSS)) {
 *   DistributedLock.over(store).run("stock", () -> refill());
 * }
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Operations are linearizable</em> on a single node. There is no failover. While one
 *       process has the file open, a second process fails to open it.
 *   <li><em>Operations are durable when acknowledged.</em> With {@code PROCESS_CRASH}, an
 *       acknowledged operation survives SIGKILL: with {@code WRITE_DELAY=0}, H2 writes each commit
 *       to the operating system before returning, but does not fsync it. With {@code POWER_LOSS},
 *       the store also runs {@code CHECKPOINT SYNC}, once for all pending operations; this requires
 *       a database administrator. Reads and rejected operations also wait until the data that they
 *       saw is as durable as a write, even if another store or a joined transaction wrote it.
 *   <li><em>Leases</em> use the database clock, which is the host's wall clock at the start of each
 *       statement. If the clock jumps forward, leases expire early, and only fencing tokens protect
 *       the resource. If it jumps back, leases last longer.
 *   <li><em>Revisions</em> increase strictly, even if the clock jumps back. A new revision is the
 *       previous revision plus one or the current time in microseconds, whichever is greater.
 *       Cleanup records the highest revision that it deletes, and new entries start above it.
 *   <li><em>Thread interrupts</em> do not affect a store that was opened by path. If the store uses
 *       the application's database, use H2's {@code async:} file system. Otherwise, an interrupted
 *       thread closes the database for all threads.
 * </ul>
 *
 * <h2>Known issues in H2</h2>
 *
 * <p>The store is only as durable as H2. Use a database server for data that must survive every
 * crash.
 *
 * <ul>
 *   <li><em>H2 2.5.250 and 2.5.252 lose acknowledged commits</em> in most crashes, once they have
 *       started to reuse space in the file. The store rejects these versions for file databases. It
 *       is tested with 2.6.260.
 *   <li><em>A crash while multiple connections are writing</em> can leave a partial transaction in
 *       the file, after which a key can be neither found nor inserted. {@link
 *       dev.synod.stores.h2.H2Store#open} therefore uses a single connection, and nothing else
 *       should write to its file. {@link dev.synod.stores.h2.H2Store#over} cannot prevent this
 *       corruption.
 *   <li><em>A crash between the two writes of a commit</em> (the data and the file header) can lose
 *       the preceding commits, if they were many seconds apart. This has been observed in 2.4.240,
 *       but not in 2.6.260.
 * </ul>
 *
 * <h2>Joining the caller's transaction</h2>
 *
 * <p>{@link dev.synod.patterns.store.JdbcTransactions} runs operations on the caller's connection
 * to the same database. To use it, pass the application's data source to {@link
 * dev.synod.stores.h2.H2Store#over}. The caller's commit has only H2's own durability, and can be
 * lost in a power failure unless it is followed by {@code CHECKPOINT SYNC}.
 *
 * <p>In H2 2.4, a query on the sessions table can fail while another session commits (h2database
 * issue 4352). The store retries its own transactions, and retries reads in the caller's
 * transaction. Scans and cleanup in the caller's transaction can fail.
 *
 * <h2>Cost</h2>
 *
 * <p>There are no network round trips. A read takes one statement. A claim of an expired or
 * released entry, and a put or release by the holder, take one statement and a commit. Any other
 * applied operation takes one attempted write, one read and one write (two for a new key). The
 * write is conditional on the revision and lease expiry that were read, and is retried after a
 * conflict; at least one of the conflicting operations always succeeds. Notifications are not
 * supported, so waiting clients poll.
 *
 * <p>The tables are defined in {@code schema.sql} in this package, and {@link
 * dev.synod.stores.h2.H2Store#open} creates them.
 *
 * <p>Sources: H2 2.4, "Advanced", Durability Problems, and "SQL grammar", CHECKPOINT SYNC.
 */
@NullMarked
package dev.synod.stores.h2;

import org.jspecify.annotations.NullMarked;
