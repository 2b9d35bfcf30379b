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
    /** The generation number of this controller's rules, or 0 while it is the standby. */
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

    /** Adds handlers for subclass-specific messages. */
    ReceiveBuilder alsoReceive(ReceiveBuilder messages) {
        return messages;
    }

    @Override
    public void preStart() {
        getContext().watch(post.peer());
    }

    @Override
    public final Receive createReceive() {
        return alsoReceive(receiveBuilder()
                .match(Report.class, this::reported)
                .match(Terminated.class, gone -> lostPeer()))
                .build();
    }

    /** Tells the reporting switch to use a port with a working link. */
    final void route(Report report) {
        post.switches().get(report.from()).tell(new Forward(generation, bestPort(report)), getSelf());
    }

    /** Takes over if the crashed controller was the master. */
    private void lostPeer() {
        if (!master) {
            master = true;
            generation = AFTER_TAKEOVER;
            tookOver();
        }
    }

    final boolean master() {
        return master;
    }

    final int generation() {
        return generation;
    }

    final Collection<ActorRef> switches() {
        return post.switches().values();
    }

    /** Returns the first port with a working link, or 0 if all links are dead. */
    private static int bestPort(Report report) {
        int port = 1;
        while (report.dead().contains(port)) {
            port++;
        }
        return port <= Switch.PORTS ? port : 0;
    }
}
