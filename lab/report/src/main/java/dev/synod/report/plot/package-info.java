/**
 * Plots that are as wide as the page. Horizontal positions are percentages, so that text keeps its
 * size on a phone.
 */
@NullMarked
package dev.synod.report.plot;

import org.jspecify.annotations.NullMarked;
