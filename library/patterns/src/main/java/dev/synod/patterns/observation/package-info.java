/**
 * An interface for metrics, traces and logs of the patterns, without a dependency on a library.
 * Observers run in the thread of the event. They cannot affect a pattern: their exceptions are
 * dropped.
 */
@NullMarked
package dev.synod.patterns.observation;

import org.jspecify.annotations.NullMarked;
