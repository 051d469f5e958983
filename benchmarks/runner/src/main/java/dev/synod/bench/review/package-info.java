/** The speed of reviewing a large plan. */
@NullMarked
package dev.synod.bench.review;

import org.jspecify.annotations.NullMarked;
