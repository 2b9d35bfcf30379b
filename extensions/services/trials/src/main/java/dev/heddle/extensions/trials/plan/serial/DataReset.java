package dev.heddle.extensions.trials.plan.serial;

/** The ways to return to a state between two trials. A cheap one is only a filter; see {@link Screening}. */
enum DataReset {
    /** The rows are restored. Requests that involve state in memory still need a start. */
    ROWS,
    /** The setup runs again with new unique values, and only what has changed since is compared. */
    NEW_VALUES,
    START
}
