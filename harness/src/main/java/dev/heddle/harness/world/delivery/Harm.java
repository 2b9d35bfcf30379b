package dev.heddle.harness.world.delivery;

/** The ways in which a fault can affect a node. */
public enum Harm {
    /** The node's clocks are off, but by too little to end a lease or to mislead a cluster's failure detector. */
    SMALL_SKEW,
    /** Something fails or is slow, but the application is told, or gets its result in the end. */
    ERROR,
    /** The node or one of its links is unavailable for a while, so that its peers may move its work elsewhere. */
    DISRUPTION,
    /** A message or unfinished work vanishes without notice. */
    LOSS,
    /** An actor fails without a chance to react, and may stay stopped for a while. */
    ACTOR_FAILURE,
    /** A connection carries no more data, and has not reported an error yet. */
    SILENCE,
    /** The node shuts down as the last that serves, so that whatever the nodes hold in memory is lost. */
    LAST_SHUTDOWN
}
