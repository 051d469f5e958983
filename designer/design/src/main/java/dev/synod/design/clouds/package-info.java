/**
 * The regions of AWS, Google Cloud and Azure: zones, locations, round trips and list prices. The
 * tables beside these classes name their sources, dates and licences.
 */
@NullMarked
package dev.synod.design.clouds;

import org.jspecify.annotations.NullMarked;
