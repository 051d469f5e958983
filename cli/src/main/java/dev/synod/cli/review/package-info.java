/** The {@code review} command: judges the existing databases by the requirements. */
@NullMarked
package dev.synod.cli.review;

import org.jspecify.annotations.NullMarked;
