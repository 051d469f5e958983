/**
 * Decides whether a change has repaired a finding, by comparing a further hunt with the record of
 * the one that made the finding.
 */
@NullMarked
package dev.synod.driver.recheck;

import org.jspecify.annotations.NullMarked;
