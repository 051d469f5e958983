/**
 * From what a database told to requirements: rates from counters, a few classes of data from many
 * tables, and the file. All functions here are pure.
 */
@NullMarked
package dev.synod.inspection.workload;

import org.jspecify.annotations.NullMarked;
