package dev.heddle.examples.failover;

import akka.actor.AbstractActorWithTimers;
import akka.actor.ActorRef;
import akka.actor.Terminated;
import akka.japi.pf.ReceiveBuilder;
import dev.heddle.examples.failover.FailoverProtocol.Forward;
import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.util.Collection;

/**
 * One of two controllers. The master tells switches which port to use; the standby watches the master and takes over
 * when it crashes. Subclasses decide how to keep reports that the master did not handle before it crashed.
 */
abstract class Controller extends AbstractActorWithTimers {
    private static final int FIRST = 1;
    private static final int AFTER_TAKEOVER = 2;

    private final Post post;
    private boolean master;
    private boolean alone;
    private int generation;

    Controller(Post post) {
        this.post = post;
        master = post.master();
        generation = master ? FIRST : 0;
    }

    /** Handles a switch's report of its dead links. */
    abstract void reported(Report report);

    /** Called when the standby has become the master. */
    void tookOver() {}

    /** Called when the master has lost its standby. */
    void leftAlone() {}

    /** Adds handlers for subclass-specific messages. */
    ReceiveBuilder alsoReceive(ReceiveBuilder messages) {
        return messages;
    }

    @Override
    public void preStart() {
        getContext().watch(peer());
    }

    @Override
    public final Receive createReceive() {
        return alsoReceive(receiveBuilder()
                .match(Report.class, this::reported)
                .match(Terminated.class, gone -> lostPeer()))
                .build();
    }

    private void lostPeer() {
        alone = true;
        if (master) {
            leftAlone();
        } else {
            master = true;
            generation = AFTER_TAKEOVER;
            tookOver();
        }
    }

    final boolean master() {
        return master;
    }

    /** Returns true if the other controller has crashed. */
    final boolean alone() {
        return alone;
    }

    final int generation() {
        return generation;
    }

    final ActorRef peer() {
        return post.peer();
    }

    final ActorRef switchNamed(String name) {
        return post.switches().get(name);
    }

    final Collection<ActorRef> switches() {
        return post.switches().values();
    }

    /** Returns the first port with a working link, or 0 if all links are dead. */
    static int bestPort(Report report) {
        int port = 1;
        while (report.dead().contains(port)) {
            port++;
        }
        return port <= Switch.PORTS ? port : 0;
    }

    /** Tells the reporting switch to use a port with a working link. */
    final void route(Report report) {
        switchNamed(report.from()).tell(new Forward(generation, bestPort(report)), getSelf());
    }
}
