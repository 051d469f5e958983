package dev.synod.patterns.crash;

/**
 * Counts of kills, of the states that they hit, and of checked effects.
 *
 * @param kills of workers
 * @param held kills after which the store had a lock held
 * @param atWork kills inside an action, after its effect and before its acknowledgement
 * @param unacknowledged effects that had taken place though nobody had been told
 * @param writes acknowledged writes to guarded resources
 * @param requests acknowledged requests
 */
record CrashStatistics(
    int kills, int held, int atWork, int unacknowledged, long writes, long requests) {

  static final CrashStatistics NONE = new CrashStatistics(0, 0, 0, 0, 0, 0);

  CrashStatistics plus(CrashStatistics other) {
    return new CrashStatistics(
        kills + other.kills,
        held + other.held,
        atWork + other.atWork,
        unacknowledged + other.unacknowledged,
        writes + other.writes,
        requests + other.requests);
  }

  @Override
  public String toString() {
    return ("%d kills: %d while a lock was held, %d inside an action; %d effects that nobody had"
            + " been told of; %d writes and %d requests acknowledged")
        .formatted(kills, held, atWork, unacknowledged, writes, requests);
  }
}
