/**
 * The storage contract of task queues. Applications use {@link dev.synod.patterns.task.TaskQueues},
 * and obtain a {@link dev.synod.patterns.queue.TaskStore} from the store module for their database.
 *
 * <h2>Rules</h2>
 *
 * <ol>
 *   <li>A task is identified by its queue and ID. Names, IDs and keys are compared byte by byte.
 *       Adding a task has no effect while a task with its ID is stored, in any state.
 *   <li>Adding a task waits only for an open transaction that added or changed the same task.
 *   <li>Each task receives a sequence number when it is added. A task that is added after the call
 *       that added another one has returned gets a higher number.
 *   <li>At most one task of a key is the key's <i>head</i>. If a key has no head, the committed,
 *       unfinished task with the lowest sequence number becomes the head when it is claimed. It
 *       remains the head during retries, until it is completed, canceled, or dead-lettered without
 *       blocking its key. Only heads and tasks without a key can be claimed. A task that is not yet
 *       due therefore holds back the later tasks of its key.
 *   <li>A claim leases the task, counts an attempt and assigns a token. The token is greater than
 *       all earlier tokens of the task and of its key. A task whose lease has expired can be
 *       claimed again. Until then, its token remains valid.
 *   <li>A poll claims the tasks of a higher priority first. The tenants of one priority take turns,
 *       in the cyclic order of their names' bytes and beginning after the one that the worker
 *       served last. A tenant receives its share of a poll's limit, and what it cannot use goes to
 *       the others. Within a {@linkplain dev.synod.patterns.queue.Lane lane}, the task that was due
 *       first is claimed first. A priority never changes the order of a key.
 *   <li>A poll that begins after a queue has been paused claims nothing until it is resumed. Tasks
 *       can still be added, renewed and settled.
 *   <li>A settlement, renewal or completion with any other token has no effect.
 *   <li>No open transaction, paused client or blocked key delays the tasks of other keys.
 *   <li>All times are measured by the database's clock.
 *   <li>A call that changes nothing, or finds a task, is as durable as one that changes it: a crash
 *       does not undo what it has reported, once its transaction has committed. Lists, statistics
 *       and read-only sessions are exempt.
 * </ol>
 */
@NullMarked
package dev.synod.patterns.queue;

import org.jspecify.annotations.NullMarked;
