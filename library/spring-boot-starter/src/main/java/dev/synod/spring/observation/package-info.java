/** Logs of the patterns, and health, metrics and traces if the application has them. */
@NullMarked
package dev.synod.spring.observation;

import org.jspecify.annotations.NullMarked;
