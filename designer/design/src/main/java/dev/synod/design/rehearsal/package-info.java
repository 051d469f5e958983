/** What happened to a designed system when it was started on one computer and broken. */
@NullMarked
package dev.synod.design.rehearsal;

import org.jspecify.annotations.NullMarked;
