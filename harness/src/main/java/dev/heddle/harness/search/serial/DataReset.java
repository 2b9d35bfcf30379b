package dev.heddle.harness.search.serial;

/** The ways to return to a state between two trials. A cheap one is only a filter; see {@link TrialRunner}. */
enum DataReset {
    /** The rows are restored. Requests that involve state in memory still need a start. */
    ROWS("restoring the rows"),
    /** The setup runs again with new unique values, and only what has changed since is compared. */
    NEW_VALUES("using new values"),
    START("starting again");

    final String words;

    DataReset(String words) {
        this.words = words;
    }
}
