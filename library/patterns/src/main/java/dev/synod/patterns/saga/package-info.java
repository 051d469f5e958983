/**
 * Sagas: business transactions over several services, whose steps are compensated if a later one
 * fails.
 *
 * <pre>{@code
 * record Order(String item, int cents, @Nullable String parcel) {}
 *
 * Saga<Order> checkout =
 *     Saga.of("checkout", Order.class)
 *         .step("stock", stock::reserve, stock::free)   // (Order, StepKey) -> Order
 *         .step("card", card::charge, card::payBack)
 *         .pivot("parcel", parcels::book)
 *         .then("mail", mail::confirm);
 *
 * Sagas<Order> checkouts = Sagas.over(store, checkout);
 * switch (checkouts.run("order-17", new Order("hat", 2_000, null))) {
 *   case SagaOutcome.Completed(Order order) -> ...
 *   case SagaOutcome.Compensated(Order order, String reason) -> ...
 *   case SagaOutcome.Parked(String step, String reason) -> ...   // for an operator
 *   case SagaOutcome.UnderWay(String reason) -> ...              // another process ends it
 * }
 * }</pre>
 *
 * <p>If all data are in one database, use a transaction of that database instead: it is simpler,
 * faster, and isolated.
 *
 * <h2>How it works</h2>
 *
 * <p>A saga is one entry of a {@link dev.synod.patterns.store.CoordinationStore}: its progress, and
 * the data that its steps pass on. The store is updated before an action runs. So after a failure,
 * a timeout or a crash, the step is compensated, and all before it, in reverse order. If the pivot
 * refuses, the steps before it are compensated; after it has succeeded, the remaining steps are
 * retried until they succeed. A step that must succeed and fails too often parks the saga, for
 * {@link dev.synod.patterns.saga.SagaOperator}.
 *
 * <p>A process holds a saga with a lease. When the lease ends, a process that {@linkplain
 * dev.synod.patterns.saga.Sagas#recoverEvery runs recovery} takes over; at least one should always
 * do so. Each write is conditional on the last revision, so a process that was only slow cannot
 * write any more.
 *
 * <h2>Requirements for participants</h2>
 *
 * <p>An action or a compensation may arrive more than once, from two processes at once, and in the
 * wrong order, always with the same {@link dev.synod.patterns.saga.StepKey}. A participant must
 * execute each once, accept a compensation without an action, and refuse an action after its
 * compensation. {@link dev.synod.patterns.saga.StepGuard} does that in the participant's own
 * database transaction.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>If participants meet these requirements, a saga ends either completed or compensated, and
 *       each effect happens at most once.
 *   <li>There is no isolation: others see the effects of a saga before it ends. {@link
 *       dev.synod.patterns.saga.SemanticLocks} keep other sagas away, and tell readers.
 * </ul>
 *
 * <table>
 *   <caption>Anomalies while a saga is running, and countermeasures</caption>
 *   <tr><th>anomaly</th><th>example</th><th>countermeasure</th></tr>
 *   <tr><td>dirty read</td><td>stock counts a hat as sold, and the card is refused</td>
 *   <td>a semantic lock, or a state "reserved", which readers know</td></tr>
 *   <tr><td>lost update</td><td>a compensation writes back a value that others have changed</td>
 *   <td>a semantic lock; undo by the opposite change, not by the old value</td></tr>
 *   <tr><td>fuzzy read</td><td>a step reads a price that has changed since the step before</td>
 *   <td>carry the price in the data, and check it in the pivot</td></tr>
 * </table>
 *
 * <h2>Changed definitions</h2>
 *
 * <p>The entry names the steps of its definition. A process with other steps does not touch it:
 * pass {@link dev.synod.patterns.saga.Sagas} the earlier definition beside the new one until its
 * sagas have ended, or {@linkplain dev.synod.patterns.saga.Saga#replacing migrate} them.
 *
 * <h2>Cost</h2>
 *
 * <p>A saga takes one write of the store to begin and one for each step. Each write has the data
 * and some 200 bytes, and must fit in a value of the store. Between steps that can be undone, H2
 * and PostgreSQL need not {@linkplain dev.synod.patterns.store.CoordinationStore#unforced force}
 * the write. If the server fails at that moment, all these steps are compensated, including those
 * that had not begun.
 *
 * <p>Sources: Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Frank and Zahle, "Semantic ACID
 * properties in multidatabases using remote procedure calls and update propagations", Software:
 * Practice and Experience 28, 1998 (compensatable, pivot and retriable transactions,
 * countermeasures).
 */
@NullMarked
package dev.synod.patterns.saga;

import org.jspecify.annotations.NullMarked;
