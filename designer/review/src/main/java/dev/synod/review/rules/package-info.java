/** The rules that derive the effect of each failure from a data store's topology. */
@NullMarked
package dev.synod.review.rules;

import org.jspecify.annotations.NullMarked;
