/** The report of a hunt. */
@NullMarked
package dev.synod.cli.hunt.report;

import org.jspecify.annotations.NullMarked;
