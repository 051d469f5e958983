/**
 * Transactions over several databases: two-phase commit with presumed abort, whose decisions are in
 * a {@link dev.synod.patterns.store.CoordinationStore}.
 *
 * <pre>{@code
 * JdbcParticipant orders = new JdbcParticipant("orders", ordersDatabase::getConnection);
 * JdbcParticipant stock = new JdbcParticipant("stock", stockDatabase::getConnection);
 * TwoPhaseCommit commit = TwoPhaseCommit.over(store);
 *
 * commit.run(transaction -> {
 *   insertOrder(transaction.join(orders));  // a java.sql.Connection
 *   takeFromStock(transaction.join(stock));
 * });
 *
 * // in some process, always: ends what a process that died has left
 * commit.recovery(orders, stock).start(Duration.ofMinutes(1), finding -> log.warn("{}", finding));
 * }</pre>
 *
 * <p>Use it for short transactions over a few databases that are near each other: it holds locks
 * for several round trips, and for as long as a participant or the store is unavailable. The guide
 * {@code docs/guides/two-phase-commit.md} has the alternatives.
 *
 * <h2>What happens</h2>
 *
 * <ol>
 *   <li>Each participant that joins begins its part.
 *   <li>When the work returns, all participants prepare concurrently. A participant that votes yes
 *       can commit or roll back from now on, also after a crash. If one votes no or does not
 *       answer, all roll back.
 *   <li>The coordinator writes the decision "committed" into the store, if there is none yet. This
 *       commits the transaction.
 *   <li>All participants with changes commit concurrently. Afterwards the decision is deleted.
 * </ol>
 *
 * <p>{@linkplain dev.synod.patterns.commit.Recovery Recovery} asks the participants for
 * transactions in doubt, and ends them as decided. If there is no decision and the coordinator
 * seems to have died, it writes "rolled back", also only if there is no decision yet. So the first
 * writer decides. A slow coordinator learns that recovery has rolled back, and any process can end
 * the transactions of any other. A coordinator that rolls back writes nothing.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li><em>Atomicity.</em> All participants end a transaction the same way, also if processes die
 *       or pause, and if requests are lost, delayed or repeated.
 *   <li><em>Correct reports.</em> If {@code run} returns, every participant commits eventually. If
 *       it throws {@code ROLLED_BACK}, none does. {@code UNDECIDED} means that the outcome is
 *       unknown: the store, or the only participant, has not answered.
 *   <li><em>Termination.</em> A transaction in doubt ends when the store and the participant answer
 *       and recovery runs. Until then its rows stay locked.
 *   <li><em>No lost decision.</em> A decision is deleted when all report that they have carried it
 *       out, or after 30 days. Recovery presumes a rollback only for transactions younger than half
 *       of that time, whose decisions cannot have expired. It reports older transactions, and those
 *       of another store, as {@code Undecidable}, for {@linkplain
 *       dev.synod.patterns.commit.Recovery#decide operators to decide}.
 *   <li><em>No isolation across databases.</em> A reader may see one part committed and another not
 *       yet. Each database isolates only its own part.
 * </ul>
 *
 * <p>These guarantees need a store that does not lose acknowledged writes; others are refused. They
 * also need participants that keep prepared transactions: a database does not after a failover to
 * an asynchronous replica, and MariaDB does not after a crash if {@code
 * innodb_flush_log_at_trx_commit} is 0, which is refused, or after a power failure if it is 2. With
 * a synchronous standby, a prepared part counts as a vote only when the standby has it. Only {@code
 * socketTimeout} of the client ends this wait; {@code statement_timeout} does not. An administrator
 * can end it, too: in MariaDB use {@code kill}, since after {@code kill query} the server answers
 * as if its replica had the part. And no process may pause for a month between the votes and its
 * decision.
 *
 * <h2>Manual changes</h2>
 *
 * <p>An operator who ends a part in the database itself, against the decision, causes a heuristic
 * outcome. The coordinator reports it as {@code HEURISTIC} and recovery as {@code Heuristic}, and
 * the decision is kept. PostgreSQL reports how a part ended. MariaDB and MySQL do not, so recovery
 * reports {@code Unconfirmed}. A transaction that was ended manually everywhere before recovery ran
 * cannot be detected. Use {@link dev.synod.patterns.commit.Recovery#decide} instead: it records who
 * decided, and ends all parts the same way.
 *
 * <h2>Cost</h2>
 *
 * <table>
 *   <caption>The cost beyond the work itself, for participants with changes</caption>
 *   <tr><th></th><th>round trips</th><th>forced writes</th></tr>
 *   <tr><td>each PostgreSQL part</td><td>2</td><td>2</td></tr>
 *   <tr><td>each MariaDB or MySQL part</td><td>5</td><td>2, and those of the binary log</td></tr>
 *   <tr><td>the store</td><td>2</td><td>1; 2 where releases are forced</td></tr>
 *   <tr><td>one participant alone, of PostgreSQL</td><td>1</td><td>1</td></tr>
 *   <tr><td>one participant alone, of MariaDB or MySQL</td><td>4</td><td>1</td></tr>
 * </table>
 *
 * <p>Participants are called concurrently, each but one by a virtual thread. So the time is that of
 * the slowest prepare, the decision, the slowest commit, and a release that is not forced, for any
 * number of participants. Once a day a process writes one more entry. If nothing is in doubt, a
 * pass of recovery takes one round trip per participant (two for MariaDB), and one for the clean-up
 * of the store. After work of more than 30 seconds, the store has one more forced write.
 *
 * <h2>Limits</h2>
 *
 * <p>At most 100 participants in a transaction. No database detects deadlocks between several
 * databases: set lock timeouts. PostgreSQL needs {@code max_prepared_transactions}, and does not
 * prepare a transaction that has used temporary tables. In MariaDB, only the connection that
 * prepared a part can end it, until that connection is closed.
 *
 * <p>A store can {@linkplain dev.synod.patterns.store.JdbcTransactions join} a part, for instance
 * to keep the answer of a request. In MariaDB and MySQL, the participant's connections must be READ
 * COMMITTED from the start.
 *
 * <p>Sources: Gray and Lamport, "Consensus on Transaction Commit", TODS 2006 (the problem, and the
 * protocol); Mohan, Lindsay and Obermarck, "Transaction Management in the R* Distributed Database
 * Management System", TODS 1986 (presumed abort, read-only votes); PostgreSQL's manual, "PREPARE
 * TRANSACTION".
 */
@NullMarked
package dev.synod.patterns.commit;

import org.jspecify.annotations.NullMarked;
