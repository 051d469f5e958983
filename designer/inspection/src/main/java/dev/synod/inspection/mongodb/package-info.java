/** MongoDB 5 and later, by its commands for monitoring. No document is read. */
@NullMarked
package dev.synod.inspection.mongodb;

import org.jspecify.annotations.NullMarked;
