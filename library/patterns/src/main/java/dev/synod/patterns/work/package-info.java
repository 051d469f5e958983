/**
 * The context of a unit of work: a request, a task attempt, a saga step or an idempotent action.
 * Applications do not use this package.
 *
 * <p>Features that run application code {@linkplain dev.synod.patterns.work.UnitOfWork#enter enter}
 * a unit, and features that this code uses read it. Neither has to know the other:
 *
 * <ul>
 *   <li>The <em>caller's deadline</em> bounds waits and calls made for a waiting caller. It never
 *       bounds work that the library has promised to finish.
 *   <li>The <em>timeout</em> of a task or a saga step bounds the calls of that attempt.
 *   <li>The <em>call record</em> tracks whether anything has left the process.
 *   <li>The <em>run</em> has the identity that all attempts share, from which idempotency keys
 *       derive. The <em>taken keys</em> are those that the current attempt has asked for, and the
 *       <em>keyed requests</em> are those that it has sent.
 * </ul>
 */
@Internal
@NullMarked
package dev.synod.patterns.work;

import dev.synod.patterns.api.Internal;
import org.jspecify.annotations.NullMarked;
