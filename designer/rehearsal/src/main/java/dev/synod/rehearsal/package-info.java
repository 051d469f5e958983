/**
 * Starts a designed system on one computer, breaks what the design claims to survive, and judges
 * what clients saw.
 */
@NullMarked
package dev.synod.rehearsal;

import org.jspecify.annotations.NullMarked;
