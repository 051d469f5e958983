/**
 * The pages of a comparison of protocols, a quorum system and a partitioning. They are built from
 * the elements and plots of {@link dev.synod.report}, and their {@link
 * dev.synod.report.html.Block}s are what the commands print.
 */
@NullMarked
package dev.synod.pages;

import org.jspecify.annotations.NullMarked;
