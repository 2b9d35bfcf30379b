package dev.heddle.examples.failover;

import static dev.heddle.api.Fault.CRASH;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.ActorRef;
import dev.heddle.api.EventKind;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.examples.failover.FailoverProtocol.Cut;
import java.time.Duration;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;

/** Two controllers, the first of which is the master, and switches whose links fail one after the other. */
final class FailoverScenario {
    /** The time allowed for recovery: ten polling intervals of {@link StabilizingController}. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    /** The visible state of a controller. */
    record ControllerState(boolean master, int generation) {}

    /** The visible state of a switch. */
    record SwitchState(int port, List<Integer> dead) {}

    Scenario failover(Setup setup) {
        boolean forgetful = setup.bug(
                "forgetful-standby", "a standby ignores reports of dead links even if the master has crashed");
        Remedy remedy = setup.option(
                "controller", "how reports of dead links survive a crash of the master", Remedy.REMEMBER);
        if (setup.isUdp()) {
            throw new IllegalArgumentException("failover needs ordered connections; use --network fifo");
        } else if (forgetful && remedy != Remedy.REMEMBER) {
            throw new IllegalArgumentException("the bug forgetful-standby cannot be combined with another controller;"
                    + " remove --target-option controller");
        }
        Function<Post, Controller> controller = forgetful ? ForgetfulController::new : remedy::controller;
        var controllers = nodes(2, i -> node("ctl" + i, n -> controller.apply(post(n)))
                .state(c -> new ControllerState(c.master(), c.generation())));
        var switches = nodes(setup.nodes(3) - 2,
                i -> node("s" + i, n -> new Switch(n.name(), List.of(n.ref("ctl1"), n.ref("ctl2"))))
                        .state(s -> new SwitchState(s.port(), s.dead())));
        return Scenario.of(controllers, switches)
                .clientsSend(rng -> new Cut(rng.between(1, Switch.PORTS)))
                // The property applies only to executions with at most one controller crash and no switch crash.
                .eventually("no-black-hole", RECOVERY, s -> controllers.stream().mapToInt(s::crashes).sum() > 1
                        || switches.stream().anyMatch(own -> s.crashes(own) > 0)
                        || switches.stream().map(s::of).noneMatch(own -> own.dead().contains(own.port())))
                .tolerates(CRASH).weight(EventKind.RECOVER, 0);
    }

    /** Makes the first controller the master. A controller that restarts after a crash becomes the standby. */
    private static Post post(NodeContext node) {
        boolean first = node.name().equals("ctl1");
        SortedMap<String, ActorRef> switches = new TreeMap<>(node.peers());
        ActorRef peer = switches.remove(first ? "ctl2" : "ctl1");
        return new Post(first && node.incarnation() == 1, peer, switches);
    }
}
