/** What stands in for managed services in a rehearsal, and their clients. */
@NullMarked
package dev.synod.rehearsal.cloud;

import org.jspecify.annotations.NullMarked;
