package dev.synod.patterns.election;

/** The work of the leader. */
public interface LeaderWork {

  /**
   * Does the work while this candidate leads. When it returns or throws, the leadership is handed
   * over, and the candidate runs again later.
   *
   * @param term the leadership; pass its epoch to guarded resources
   * @throws InterruptedException when the leadership is lost or the campaign is closed
   * @throws Exception if the work fails; the observer gets it
   */
  void lead(Term term) throws Exception;
}
