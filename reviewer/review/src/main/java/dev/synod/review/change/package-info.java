/** Reduces a review to what was added since an earlier commit. */
@NullMarked
package dev.synod.review.change;

import org.jspecify.annotations.NullMarked;
