/** Clients that measure downtime and lost writes on a system whose schema Synod did not design. */
@NullMarked
package dev.synod.rehearsal.probe;

import org.jspecify.annotations.NullMarked;
