/**
 * The pages of a comparison of protocols, a quorum system and a partitioning. They are built from
 * the elements and plots of {@link dev.synod.report}.
 */
@NullMarked
package dev.synod.pages;

import org.jspecify.annotations.NullMarked;
