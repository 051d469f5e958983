/**
 * Clients of a rehearsed system. They run the statements of a design's {@code operations.md}, as a
 * service would, and keep a record of their calls.
 */
@NullMarked
package dev.synod.rehearsal.client;

import org.jspecify.annotations.NullMarked;
