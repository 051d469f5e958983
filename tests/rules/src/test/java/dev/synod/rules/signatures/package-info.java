/**
 * What programs can say to the libraries is compared with what they could when these were released.
 *
 * <p>{@link dev.synod.rules.signatures.Signatures} takes the code out of classes and leaves what
 * others see. Those of each release are a jar in the resources, named after its commit; {@link
 * dev.synod.rules.signatures.Breaks} compares today's with them. What signatures do not show, such
 * as a new case of a sealed interface, stops {@link dev.synod.rules.signatures.ReleasedProgramTest}
 * from compiling.
 */
@NullMarked
package dev.synod.rules.signatures;

import org.jspecify.annotations.NullMarked;
