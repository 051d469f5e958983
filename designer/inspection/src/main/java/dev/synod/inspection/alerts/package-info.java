/**
 * The checks of a review as Prometheus alerting rules. Each engine has a resource that maps its
 * checks to the metrics of its usual exporter.
 */
@NullMarked
package dev.synod.inspection.alerts;

import org.jspecify.annotations.NullMarked;
