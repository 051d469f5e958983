package dev.synod.junit.hunt.generate;

import dev.synod.junit.hunt.rows.StoredRow;
import org.jspecify.annotations.Nullable;

/** A value that Synod writes into a row itself. */
record RowEdit(StoredRow row, String column, @Nullable String value) {
  String sentence() {
    return "Synod set %s to %s in the row %s, which the application may never do."
        .formatted(column, value, row);
  }
}
