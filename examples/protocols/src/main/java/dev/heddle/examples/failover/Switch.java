package dev.heddle.examples.failover;

import akka.actor.AbstractActor;
import akka.actor.ActorRef;
import dev.heddle.examples.failover.FailoverProtocol.Ask;
import dev.heddle.examples.failover.FailoverProtocol.Cut;
import dev.heddle.examples.failover.FailoverProtocol.Forward;
import dev.heddle.examples.failover.FailoverProtocol.Report;
import java.util.List;
import java.util.TreeSet;

/** A switch that forwards all traffic through one port, chosen by the latest master. */
final class Switch extends AbstractActor {
    static final int PORTS = 3;

    private final String name;
    private final List<ActorRef> controllers;
    private final TreeSet<Integer> dead = new TreeSet<>();
    private int port = 1;
    private int generation;
    private int reports;

    Switch(String name, List<ActorRef> controllers) {
        this.name = name;
        this.controllers = controllers;
    }

    /** Returns the port in use, or 0 for none. */
    int port() {
        return port;
    }

    /** Returns the ports with dead links. */
    List<Integer> dead() {
        return List.copyOf(dead);
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder()
                .match(Cut.class, cut -> lost(cut.port()))
                .match(Forward.class, this::obey)
                .match(Ask.class, ask -> getSender().tell(report(), getSelf()))
                .build();
    }

    private Report report() {
        return new Report(name, reports, dead());
    }

    /** Reports a dead link to both controllers, once. */
    private void lost(int cut) {
        if (dead.add(cut)) {
            reports++;
            controllers.forEach(c -> c.tell(report(), getSelf()));
        }
    }

    private void obey(Forward rule) {
        // A rule from the old master can arrive after a rule from the new master.
        if (rule.generation() >= generation) {
            generation = rule.generation();
            port = rule.port();
        }
    }
}
