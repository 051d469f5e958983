/**
 * Plans the way from the databases of today to those of a design.
 *
 * <p>{@link dev.synod.deployment.migration.Migration} is the entry point. {@code MoveChoice}
 * compares each {@link dev.synod.deployment.migration.PresentDatabase} with the deployments that
 * hold its data, and chooses moves. Their steps and scripts are resources.
 *
 * <p>What is known about a database only chooses moves. The scripts ask its catalogue for tables,
 * keys and sequences when they run, so a plan stays right while the schema changes. Names of users
 * are in no command: {@code shell.sh} has them as variables, which psql quotes.
 */
@NullMarked
package dev.synod.deployment.migration;

import org.jspecify.annotations.NullMarked;
