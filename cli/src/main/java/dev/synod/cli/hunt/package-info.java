/** The {@code hunt} command, which finds races with the ordinary tests of a project. */
@NullMarked
package dev.synod.cli.hunt;

import org.jspecify.annotations.NullMarked;
