/**
 * Derives changes of a project's source from the traces of its findings. A change is only a
 * proposal until a recheck has verified it.
 */
@NullMarked
package dev.synod.driver.repair;

import org.jspecify.annotations.NullMarked;
