package dev.heddle.examples.bugs;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.akka.Actors.cluster;
import static dev.heddle.api.akka.Actors.majoritySurvives;

import dev.heddle.api.Scenario;

/**
 * Two of five nodes crash within 20 seconds, and the split-brain resolver shuts down the other three.
 *
 * <p>Before crashing, the second node reports the first as unreachable. The resolver therefore mistakes the second node
 * for an indirectly connected node and downs the whole cluster.
 */
final class TwoCrashes {
    private TwoCrashes() {}

    static Scenario scenario() {
        return withResolver(5).tolerates(CRASH).weight(dev.heddle.api.EventKind.RECOVER, 0);
    }

    /** Returns a cluster without application actors whose split-brain resolver must keep a healthy majority alive. */
    static Scenario withResolver(int size) {
        return cluster(size, system -> null)
                .config("""
                        akka.cluster {
                          downing-provider-class = akka.cluster.sbr.SplitBrainResolverProvider
                          split-brain-resolver.down-all-when-unstable = off
                        }
                        """)
                .check(majoritySurvives());
    }
}
