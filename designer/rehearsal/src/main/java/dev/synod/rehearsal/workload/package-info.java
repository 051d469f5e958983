/**
 * What clients of a rehearsed system do, and what they remember of it. {@link
 * dev.synod.rehearsal.workload.RowType} says what a table may answer.
 */
@NullMarked
package dev.synod.rehearsal.workload;

import org.jspecify.annotations.NullMarked;
