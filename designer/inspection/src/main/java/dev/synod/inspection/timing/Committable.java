package dev.synod.inspection.timing;

import java.sql.Connection;
import java.sql.SQLException;

/** A database whose commits can be timed. */
public interface Committable {

  /** How the names of all schemas begin that a measurement makes. */
  String PREFIX = "synod_measure_";

  /**
   * What a measurement would do now. It only reads.
   *
   * @param run makes the name of the schema unique, behind {@link #PREFIX}; letters and digits
   */
  CommitPlan plan(String run);

  /** Opens a connection that may write, also after the inspection is closed. */
  Connection connect() throws SQLException;
}
