/**
 * A running database, as it describes itself: its tables and rules, its counters, and what
 * endangers its data. The same for every engine; {@link dev.synod.inspection.server.Inspection} is
 * the port.
 */
@NullMarked
package dev.synod.inspection.server;

import org.jspecify.annotations.NullMarked;
