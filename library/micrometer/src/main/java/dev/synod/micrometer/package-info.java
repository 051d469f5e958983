/**
 * Metrics and observations of the patterns with Micrometer. Pass a {@link
 * dev.synod.micrometer.MicrometerObserver} to a pattern, and {@link
 * dev.synod.micrometer.MicrometerCalls} to {@code Calls}; bind {@link
 * dev.synod.micrometer.LimitMetrics} to a registry.
 *
 * <table>
 *   <caption>Meters; {@code name} is the resource, election, scope, saga or participant</caption>
 *   <tr><th>meter</th><th>type</th><th>tags</th><th>counts or measures</th></tr>
 *   <tr><td>synod.lock.wait</td><td>timer</td><td>name, outcome</td>
 *   <td>from the call until the lock was acquired or the wait was over: {@code acquired}, {@code
 *   timed-out}</td></tr>
 *   <tr><td>synod.lock.held</td><td>timer</td><td>name</td>
 *   <td>from the acquisition to the release</td></tr>
 *   <tr><td>synod.lease.renewed</td><td>counter</td><td>name</td><td>renewals</td></tr>
 *   <tr><td>synod.lease.lost</td><td>counter</td><td>name</td>
 *   <td>leases that ended while their holder was at work</td></tr>
 *   <tr><td>synod.guard.refused</td><td>counter</td><td>name</td>
 *   <td>stale tokens that a resource refused</td></tr>
 *   <tr><td>synod.election.changes</td><td>counter</td><td>name, change</td>
 *   <td>leaderships of this candidate that {@code began} and {@code ended}</td></tr>
 *   <tr><td>synod.idempotency.requests</td><td>counter</td><td>name, outcome</td>
 *   <td>{@code completed}, {@code released}, {@code unknown}, {@code replayed}, {@code
 *   conflicted}, {@code mismatched}</td></tr>
 *   <tr><td>synod.saga</td><td>timer</td><td>name, outcome</td>
 *   <td>from the beginning of a saga, or its take-over, to its end: {@code committed}, {@code
 *   rolled-back}</td></tr>
 *   <tr><td>synod.saga.parked</td><td>counter</td><td>name, step</td>
 *   <td>sagas that wait for an operator</td></tr>
 *   <tr><td>synod.saga.step.failed</td><td>counter</td><td>name, step</td>
 *   <td>failures and refusals of steps and compensations</td></tr>
 *   <tr><td>synod.saga.taken.over</td><td>counter</td><td>name</td>
 *   <td>sagas whose process had ended</td></tr>
 *   <tr><td>synod.saga.unreadable</td><td>counter</td><td>name</td>
 *   <td>reports of sagas that cannot be read or migrated</td></tr>
 *   <tr><td>synod.commit</td><td>timer</td><td>outcome</td>
 *   <td>two-phase commits: {@code committed}, {@code rolled-back}, {@code undecided}, {@code
 *   heuristic}</td></tr>
 *   <tr><td>synod.commit.doubt</td><td>counter</td><td>name, finding</td>
 *   <td>what recovery found at a participant: {@code ended}, {@code waiting}, {@code undecidable},
 *   {@code heuristic}, {@code unconfirmed}, {@code unreachable}</td></tr>
 *   <tr><td>synod.idempotency.reminders</td><td>counter</td><td></td>
 *   <td>reports, one a day, of requests whose outcome is still unknown</td></tr>
 *   <tr><td>synod.store.uncertain</td><td>counter</td><td></td>
 *   <td>operations of unknown outcome, which were tried again</td></tr>
 *   <tr><td>synod.call</td><td>timer</td><td>name, outcome</td>
 *   <td>calls to the service of this name, with all attempts and waits: {@code answered}, {@code
 *   failed}, {@code refused}</td></tr>
 *   <tr><td>synod.call.events</td><td>counter</td><td>name, event</td>
 *   <td>{@code retried}, {@code hedged}, {@code budget-spent}, {@code fell-back}</td></tr>
 *   <tr><td>synod.limit, synod.limit.in.use, synod.limit.waiting</td><td>gauge</td><td>name</td>
 *   <td>the limit of concurrent calls, the running calls, and the waiting calls</td></tr>
 *   <tr><td>synod.limit.latency</td><td>gauge</td><td>name</td>
 *   <td>the mean latency of recent calls</td></tr>
 *   <tr><td>synod.limit.refused</td><td>counter</td><td>name, criticality</td>
 *   <td>calls refused for overload</td></tr>
 * </table>
 *
 * <p>Useful alerts: any {@code synod.guard.refused} (a holder was paused beyond its lease, and the
 * guard saved the data), a rate of {@code synod.lease.lost} (the lease is too short for the pauses
 * of this service), any {@code outcome=unknown} (somebody has to reconcile), any {@code
 * synod.saga.parked}, {@code synod.saga.unreadable} and {@code finding=undecidable} (somebody has
 * to decide).
 *
 * <p>Observations, for traces: {@code synod.lock.waiting}, {@code synod.guarded.work}, {@code
 * synod.leadership} and {@code synod.idempotent.action}, with the name as a key value of low
 * cardinality and the fencing token as one of high cardinality. {@link
 * dev.synod.micrometer.ObservedCalls} adds {@code synod.calling} for each call to a service, and
 * {@code synod.attempt} for each attempt in it; {@link dev.synod.micrometer.ObservedSteps} adds
 * {@code synod.saga.step}.
 *
 * <p>Each name creates a meter that stays. So names are limited: by default the first hundred get
 * their own tag value, and all others are counted as {@code other}.
 */
@NullMarked
package dev.synod.micrometer;

import org.jspecify.annotations.NullMarked;
