/** Records the state of objects and restores it in place, between seeds and after a crash. */
@NullMarked
package dev.synod.junit.spring.memory;

import org.jspecify.annotations.NullMarked;
