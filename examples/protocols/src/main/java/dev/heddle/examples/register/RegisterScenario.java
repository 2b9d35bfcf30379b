package dev.heddle.examples.register;

import static dev.heddle.api.Property.linearizable;
import static dev.heddle.api.Property.repliesAgain;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import akka.actor.ActorRef;
import dev.heddle.api.Corruptions;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.examples.register.Request.Read;
import dev.heddle.examples.register.Request.Write;
import java.time.Duration;
import java.util.List;

/** A replicated register that must be linearizable. */
final class RegisterScenario {
    /** The time allowed for recovery, which is generous because nodes retransmit ten times a second. */
    private static final Duration RECOVERY = Duration.ofSeconds(10);

    Scenario register(Setup setup) {
        RegisterProtocol protocol = setup.option("protocol",
                "replication protocol, which also selects the default faults", RegisterProtocol.DURABLE);
        boolean local = setup.bug("local", "nodes answer from their own copy and update the others later");
        boolean unsynced = setup.bug("no-sync", "nodes acknowledge writes before they are synced");
        if (protocol == RegisterProtocol.SEQUENCER && setup.isUdp()) {
            throw new IllegalArgumentException("the sequencer protocol needs ordered connections; use --network fifo");
        }
        Scenario register = Scenario
                .of(nodes(setup.nodes(),
                        i -> node("n" + i, n -> replica(n, protocol, local, unsynced)).state(Replica::copy)))
                .clientsSend(rng -> new Read(), rng -> new Write("v" + rng.number()))
                .check(linearizable(Request.NOTHING, RegisterScenario::step).allowRepetitions())
                .tolerates(protocol.faults(setup))
                // Clients do not compute checksums, so their requests stay intact.
                .corruptions(message -> message instanceof Request ? List.of() : Corruptions.ofRecord(message));
        return protocol.survivesRestarts()
                ? register.check(repliesAgain(RECOVERY, rng -> new Read()))
                : register.weight(dev.heddle.api.EventKind.RECOVER, 0);
    }

    private static String step(String value, Object request, Object answer) {
        if (request instanceof Write write) {
            return write.value();
        }
        return answer == null || answer.equals(value) ? value : null;
    }

    private static Replica replica(NodeContext node, RegisterProtocol protocol, boolean local, boolean unsynced) {
        List<ActorRef> replicas = node.nodes().stream().map(node::ref).toList();
        if (local) {
            return new LocalRegister(replicas);
        } else if (protocol == RegisterProtocol.SEQUENCER) {
            return new SequencedRegister(replicas);
        }
        RegisterStorage storage = protocol == RegisterProtocol.MAJORITY
                ? RegisterStorage.VOLATILE : new RegisterDisk(node.disk(), !unsynced);
        return new MajorityRegister(node.name(), replicas, storage, protocol == RegisterProtocol.CHECKSUMS);
    }
}
