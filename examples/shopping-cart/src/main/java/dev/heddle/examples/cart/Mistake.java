package dev.heddle.examples.cart;

/** The bugs that can be enabled in a cart. */
enum Mistake {
    NONE,
    /** Replies before the event is persisted, so a crash can lose an acknowledged item. */
    ANSWERS_EARLY,
    /** Changes the state in the command handler, and again in the event handler. */
    CHANGES_STATE_TWICE,
    /** Keeps mutating the state object while it is being saved as a snapshot. */
    SAVES_LIVE_STATE
}
