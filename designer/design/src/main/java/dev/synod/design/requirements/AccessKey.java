package dev.synod.design.requirements;

import java.util.List;

/**
 * The columns by which an operation finds its rows, and what a copy under these columns must offer.
 *
 * @param columns the columns with one value, followed by the column that orders the rows
 * @param toleratedLagMs how old the rows may be; 0 if the operation must see every write
 * @param rows the number of rows that a call returns
 * @param hottest the share of the rows with the most frequent value; 0 if it is not known
 * @param changes whether an update can move a row to another value
 * @param aggregates whether the operation needs only a total of the rows
 */
public record AccessKey(
    String operation,
    List<String> columns,
    double toleratedLagMs,
    int rows,
    double hottest,
    boolean changes,
    boolean aggregates) {

  public AccessKey {
    columns = List.copyOf(columns);
  }

  /** Returns the key of an aggregate that reads one row of a summary table. */
  public static AccessKey ofTotal(DataClass.Operation read, double toleratedLagMs, double hottest) {
    return new AccessKey(read.id(), read.key(), toleratedLagMs, 1, hottest, false, true);
  }
}
