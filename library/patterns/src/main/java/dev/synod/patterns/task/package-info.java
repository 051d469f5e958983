/**
 * Durable task queues in the application's database, for the transactional outbox and for
 * background jobs.
 *
 * <pre>{@code
 * TaskQueues queues = TaskQueues.over(store);
 * Tasks<Mail> mails =
 *     queues.of("mail", Mail.class, (mail, task) -> sender.send(mail, task.uniqueKey()));
 *
 * mails.in(connection).add("welcome-17", mail);                   // commits with the caller
 * mails.in(connection).inOrderOf("customer-4").add(id, mail);     // ordered per key
 * mails.in(connection).after(Duration.ofDays(3)).add(id, mail);   // delayed
 * }</pre>
 *
 * <h2>Guarantees</h2>
 *
 * <ul>
 *   <li>A task exists if and only if the transaction that added it commits. Adding an ID again has
 *       no effect until the finished task is deleted.
 *   <li>A handler runs at least once per task. The changes of a {@link
 *       dev.synod.patterns.task.TransactionalTaskHandler} commit exactly once.
 *   <li>Tasks with the same key run one at a time, in the order in which they were added. If the
 *       transactions that add them overlap, they may run in commit order instead. A process that is
 *       paused for longer than its lease, or a handler that ignores its interrupt, can repeat an
 *       earlier task of the key; its fencing token is then lower.
 *   <li>A task that cannot be completed becomes a dead letter, and is kept. A task whose payload a
 *       worker cannot decode waits for one that can.
 *   <li>A handler that hangs, computes or crashes its process does not stop the tasks of other
 *       keys. See {@link dev.synod.patterns.task.TaskProblem}.
 * </ul>
 *
 * <h2>How it works</h2>
 *
 * <p>Each process runs one dispatcher thread per queue that has a handler. In a single request, the
 * dispatcher reports finished tasks, renews leases and claims more tasks. Handlers run in other
 * threads. {@link dev.synod.patterns.queue} specifies what the database does.
 */
@NullMarked
package dev.synod.patterns.task;

import org.jspecify.annotations.NullMarked;
