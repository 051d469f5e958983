/**
 * HTML reports: one page for a simulation or a checked history.
 *
 * <p>{@link dev.synod.report.Report} is the entry point. A page is one file without scripts that
 * loads nothing, and equal input gives equal bytes.
 *
 * <p>The report judges nothing itself: verdicts and figures come from its input. Names from files
 * are escaped.
 */
@NullMarked
package dev.synod.report;

import org.jspecify.annotations.NullMarked;
