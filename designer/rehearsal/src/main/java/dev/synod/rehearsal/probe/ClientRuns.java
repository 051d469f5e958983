package dev.synod.rehearsal.probe;

/**
 * The runs of the user's client command during one fault.
 *
 * @param finished the number of runs that exited
 * @param failed the number of runs whose exit status was not 0
 * @param recovered whether a run succeeded after the cluster had settled
 */
public record ClientRuns(int finished, int failed, boolean recovered) {}
