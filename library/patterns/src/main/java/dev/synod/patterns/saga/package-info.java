/**
 * Sagas, which are business transactions that span multiple services. If a step fails, the earlier
 * steps are compensated.
 *
 * <pre>{@code
 * record Order(String item, int cents, @Nullable String parcel) {}
 *
 * Saga<Order> checkout =
 *     Saga.of("checkout", Order.class)
 *         .step("stock", stock::reserve, stock::free)   // (Order, StepKey) -> Order
 *         .step("card", card::charge, card::refund)
 *         .pivot("parcel", parcels::book)
 *         .then("mail", mail::confirm);
 *
 * Sagas<Order> checkouts = Sagas.over(store, checkout);
 * switch (checkouts.run("order-17", new Order("hat", 2_000, null))) {
 *   case SagaOutcome.Completed(Order order) -> ...
 *   case SagaOutcome.Compensated(Order order, String reason) -> ...
 *   case SagaOutcome.Parked(String step, String reason) -> ...   // requires operator action
 *   case SagaOutcome.UnderWay(String reason) -> ...              // still in progress
 * }
 * }</pre>
 *
 * <p>The guide {@code docs/libraries/saga.md} covers the requirements for participants, isolation
 * anomalies, changing a definition, and alternatives to sagas.
 *
 * <h2>How it works</h2>
 *
 * <p>Each saga is a single entry in a {@link dev.synod.patterns.store.CoordinationStore} that holds
 * its progress and the data passed between steps. The entry is updated before each action runs.
 * After a failure, a timeout or a crash, the current step and all earlier steps are compensated in
 * reverse order. If the pivot is rejected, the steps before it are compensated. Once the pivot has
 * succeeded, the remaining steps are retried until they succeed. If a step that must succeed
 * exhausts its retries, the saga is parked until an operator resolves it with {@link
 * dev.synod.patterns.saga.SagaOperator}.
 *
 * <p>The process that runs a saga holds a lease on it. If the lease expires, a process that
 * {@linkplain dev.synod.patterns.saga.Sagas#recoverEvery runs recovery} takes over, so at least one
 * process should always run recovery. Every write is conditional on the previous revision, which
 * fences off a process that was slow rather than dead.
 *
 * <h2>Waiting</h2>
 *
 * <p>With {@link dev.synod.patterns.task.TaskQueues}, a saga can start together with the caller's
 * transaction, wait for a signal, and sleep; see {@code docs/libraries/saga.md}. The queue {@code
 * saga/NAME} carries starts, signals and timers. A waiting saga has no thread and no lease to
 * renew. Recovery reads it only to count {@link dev.synod.patterns.saga.StrandedSagas}.
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A saga finishes either completed or compensated, and each effect occurs at most once,
 *       provided that participants follow the contracts of {@link
 *       dev.synod.patterns.saga.StepAction} and {@link dev.synod.patterns.saga.Compensation}.
 *       {@link dev.synod.patterns.saga.StepGuard} implements these contracts for relational
 *       databases.
 *   <li>A signal counts once, and of a signal and its timeout exactly one wins. An accepted signal
 *       is either received by its saga or becomes a dead letter.
 *   <li>A process keeps the record components that only other versions of the application know, or
 *       leaves the saga to them; see {@code docs/libraries/saga.md}.
 *   <li>Sagas provide no isolation: a saga's effects are visible before it finishes. {@link
 *       dev.synod.patterns.saga.SemanticLocks} exclude other sagas from a resource and let readers
 *       check whether it is being modified.
 * </ul>
 *
 * <h2>Cost</h2>
 *
 * <p>A saga takes one store write to start and one per step. Each write contains the saga's data
 * plus about 200 bytes, and must fit within the store's value size limit. On H2 and PostgreSQL,
 * writes between compensatable steps {@linkplain
 * dev.synod.patterns.store.CoordinationStore#unforced do not wait for a disk sync}. Because a
 * server crash can lose these writes, recovery compensates all compensatable steps, including any
 * that never started. With forward recovery, the steps are instead retried from the last durable
 * write. The decision to compensate is always synced.
 *
 * <p>A wait adds a timer task and two synced writes. Between the delivery of a signal and the next
 * action, there is one read and one of those writes.
 *
 * <p>References: Garcia-Molina and Salem, "Sagas", SIGMOD 1987; Frank and Zahle, "Semantic ACID
 * properties in multidatabases using remote procedure calls and update propagations", Software:
 * Practice and Experience 28, 1998 (compensatable, pivot and retriable transactions;
 * countermeasures).
 */
@NullMarked
package dev.synod.patterns.saga;

import org.jspecify.annotations.NullMarked;
