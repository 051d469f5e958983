package dev.synod.report.spacetime;

import dev.synod.core.evidence.SpaceTime;
import dev.synod.report.picture.Box;

/**
 * The coordinates of a diagram.
 *
 * @param lanes the number of lanes
 * @param laneWidth the distance of lanes
 * @param axis the time axis
 * @param faultTracks the maximum number of simultaneous faults, each in its own track
 * @param id the prefix of ids in the drawing
 */
record Layout(int lanes, double laneWidth, TimeAxis axis, int faultTracks, String id) {

  static final double HEAD = 40;
  static final double FOOT = 34;

  private static final double TIMES = 84;
  private static final double INDENT = 26;
  private static final double TRACK = 12;
  private static final double FAULT_LABELS = 176;

  static Layout of(SpaceTime run, Excerpt excerpt, int faultTracks, String id) {
    int lanes = Math.max(1, run.lanes().size());
    double laneWidth = Math.clamp(700.0 / lanes, 96, 172);
    TimeAxis axis = TimeAxis.of(run.fromNanos(), run.toNanos(), excerpt.instants(), HEAD + 14);
    return new Layout(lanes, laneWidth, axis, faultTracks, id);
  }

  /** The horizontal position of a lane. */
  double x(int lane) {
    return TIMES + INDENT + lane * laneWidth;
  }

  /** The vertical position of a time. */
  double y(long nanos) {
    return axis.at(nanos);
  }

  /** The width for labels between two lanes. */
  double room() {
    return laneWidth - 24;
  }

  /** The width for labels that may extend over the next lane. */
  double room(double wished) {
    return Math.max(room(), wished);
  }

  double left() {
    return TIMES;
  }

  double right() {
    return TIMES + INDENT + lanes * laneWidth - 12;
  }

  double track(int number) {
    return right() + TRACK + number * TRACK;
  }

  /** The left edge of fault labels. */
  double faultLabels() {
    return track(faultTracks) - 2;
  }

  double faultRoom() {
    return FAULT_LABELS - 8;
  }

  Box drawing() {
    double width = faultTracks == 0 ? right() + 8 : faultLabels() + FAULT_LABELS;
    return new Box(0, 0, width, axis.bottom() + FOOT);
  }
}
