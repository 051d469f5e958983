/**
 * The requirements document: what a system must do.
 *
 * <p>{@link dev.synod.design.requirements.RequirementsReader} makes {@link
 * dev.synod.design.requirements.Requirements} of a YAML file and of the files of measurements that
 * it names. The names of the records' components are the keys of the document; units are in the
 * names. Every key is explained in the schema {@code requirements.schema.json}, and on the
 * reference page made of it. There are no hidden defaults: a missing value is null or empty here,
 * and code that needs it refuses the document or lists an assumption.
 */
@NullMarked
package dev.synod.design.requirements;

import org.jspecify.annotations.NullMarked;
