package dev.heddle.harness.search;

/** The search, as a worker sees it. */
interface Supervisor {
    /** Returns true if a job may begin another execution or trial. */
    boolean needs(Job job);

    /** Returns true if a job must end at once. Called at every step. */
    boolean cancels(Job job);

    /** Returns true if the user has accepted the failures with the given signature. */
    boolean accepts(String signature);

    void count(Job job, Tally results);

    /** Records a failure. Returns true if it ends the search. */
    boolean found(Job job, FailingExecution failing);
}
