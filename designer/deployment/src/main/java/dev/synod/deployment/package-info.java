/**
 * Generates the files to set up a design: engine settings, schemas, a statement for each operation,
 * Java classes that use the patterns, and a README with the steps in order.
 *
 * <p>{@link dev.synod.deployment.BuildFiles} is the entry point. Each engine has {@code
 * EngineFiles} for its settings, schema and statements, and a {@code Runbook} for its steps. Their
 * fixed text is in resources, which {@code Templates} fills. {@code Table} has the columns that a
 * class of data needs for its key and its invariants; all engines use it.
 *
 * <p>Names in the user's documents are arbitrary text: {@code Escape} turns them into host names,
 * Java identifiers and comments, and the dialects quote them.
 */
@NullMarked
package dev.synod.deployment;

import org.jspecify.annotations.NullMarked;
