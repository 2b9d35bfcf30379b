package dev.heddle.raft.actor;

import akka.actor.ActorRef;
import dev.heddle.raft.RaftSetup;
import dev.heddle.raft.Rules;
import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftTiming;
import dev.heddle.raft.machine.StateMachine;
import dev.heddle.raft.machine.WordList;
import dev.heddle.raft.storage.InMemoryStorage;
import dev.heddle.raft.storage.Storage;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * The configuration of a {@link RaftActor}.
 *
 * @param self the name of this server
 * @param servers the names of all servers, including this one, in the same order on every server
 * @param peers looks up a server's actor by name on every send; if it returns null, the message is dropped
 * @param storage the stable storage, which must be reused when the actor restarts
 * @param stateMachine creates a new state machine each time the actor starts
 * @param timing the timeouts and intervals
 * @param rules the algorithm's decision rules
 * @param features the features beyond Figure 2
 */
public record RaftConfig(
        String self,
        List<String> servers,
        Function<String, ActorRef> peers,
        Storage storage,
        Supplier<? extends StateMachine> stateMachine,
        RaftTiming timing,
        Rules rules,
        RaftFeatures features) {

    public RaftConfig {
        servers = List.copyOf(servers);
    }

    /**
     * Returns a configuration with in-memory storage, a {@link WordList}, the standard timing and the correct rules.
     */
    public static RaftConfig of(String self, List<String> servers, Function<String, ActorRef> peers) {
        return new RaftConfig(self, servers, peers, new InMemoryStorage(), WordList::new, RaftTiming.standard(),
                Rules.correct(), RaftFeatures.figure2());
    }

    /** Returns the part of this configuration that the algorithm needs. */
    RaftSetup setup() {
        return new RaftSetup(self, servers, servers, features, timing, rules);
    }

    public RaftConfig withStorage(Storage storage) {
        return new RaftConfig(self, servers, peers, storage, stateMachine, timing, rules, features);
    }

    public RaftConfig withStateMachine(Supplier<? extends StateMachine> stateMachine) {
        return new RaftConfig(self, servers, peers, storage, stateMachine, timing, rules, features);
    }

    public RaftConfig withTiming(RaftTiming timing) {
        return new RaftConfig(self, servers, peers, storage, stateMachine, timing, rules, features);
    }

    public RaftConfig withRules(Rules rules) {
        return new RaftConfig(self, servers, peers, storage, stateMachine, timing, rules, features);
    }

    public RaftConfig withFeatures(RaftFeatures features) {
        return new RaftConfig(self, servers, peers, storage, stateMachine, timing, rules, features);
    }
}
