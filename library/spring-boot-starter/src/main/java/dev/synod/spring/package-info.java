/**
 * Auto-configuration of the coordination patterns for Spring Boot. The guide <i>Spring Boot</i> has
 * examples.
 *
 * <table>
 *   <caption>What to write in an application, and the effect</caption>
 *   <tr><th>code</th><th>effect</th></tr>
 *   <tr><td>an injected {@code DistributedLock}</td><td>locks over all instances</td></tr>
 *   <tr><td>{@link dev.synod.spring.idempotency.Idempotent} on an endpoint</td>
 *   <td>each idempotency key takes effect once</td></tr>
 *   <tr><td>{@link dev.synod.spring.job.OnOneInstance} beside {@code @Scheduled}</td>
 *   <td>a job that one instance runs</td></tr>
 *   <tr><td>a bean {@code LeaderWork}, or an injected {@code LeaderElection}</td>
 *   <td>work that the leader does</td></tr>
 *   <tr><td>a bean {@code Sagas}</td><td>recovery of sagas whose instance has died</td></tr>
 *   <tr><td>settings {@code synod.calls}, an injected {@link
 *   dev.synod.spring.call.CallPolicies}</td><td>calls with deadlines, retries and limits</td></tr>
 * </table>
 *
 * <p>All patterns use one {@code CoordinationStore}, which {@code dev.synod.spring.store}
 * configures. If it cannot provide what the application requests, the start fails with a {@link
 * dev.synod.spring.StartRefusedException}. Beans of the application replace each of these beans.
 */
@NullMarked
package dev.synod.spring;

import org.jspecify.annotations.NullMarked;
