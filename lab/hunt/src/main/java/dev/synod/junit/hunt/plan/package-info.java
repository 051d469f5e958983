/** Chooses the trials of a hunt from the recorded calls, and describes each as a script. */
@NullMarked
package dev.synod.junit.hunt.plan;

import org.jspecify.annotations.NullMarked;
