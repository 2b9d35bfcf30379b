package dev.heddle.examples.raft;

import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;

import dev.heddle.api.ActorScenario;
import dev.heddle.api.Fault;
import dev.heddle.api.NodeSpec;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.examples.raft.RaftOptions.Clients;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.invariants.linearizability.Linearizability;
import dev.heddle.invariants.raft.RaftInvariants;
import dev.heddle.raft.Rules;
import dev.heddle.raft.actor.RaftActor;
import dev.heddle.raft.actor.RaftConfig;
import dev.heddle.raft.config.Bug;
import dev.heddle.raft.machine.KeyValueStore;
import dev.heddle.raft.machine.StateMachine;
import dev.heddle.raft.machine.WordList;
import dev.heddle.system.Invariants;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * A cluster running the bundled Raft, with clients that append words. Features beyond Figure 2 of the Raft paper are
 * optional.
 */
public final class RaftScenario {
    /** The cluster size limit, because sets of servers are stored as bit masks in a {@code long}. */
    private static final int MAX_SERVERS = Long.SIZE;
    /** The time allowed for recovery after faults stop: about thirty times the longest election timeout. */
    private static final Duration RECOVERY_TIME = Duration.ofSeconds(10);
    /** The time for which a leader must remain stable: about three times the longest election timeout. */
    private static final Duration STAYS = Duration.ofSeconds(1);

    private final List<TargetFactory.Bug> bugs;
    private final Function<List<String>, Rules> rules;

    /** Creates a scenario with the bugs listed in {@link Bug}. */
    public RaftScenario() {
        this(Stream.of(Bug.values()).map(Needs::seeded).toList(),
                ids -> new Rules(ids.stream().map(Bug::of).toList()));
    }

    /**
     * Creates a scenario with a custom list of bugs.
     *
     * @param rules creates the rules, given the ids of the enabled bugs
     */
    public RaftScenario(List<TargetFactory.Bug> bugs, Function<List<String>, Rules> rules) {
        this.bugs = List.copyOf(bugs);
        this.rules = rules;
    }

    /** Returns a cluster of {@code n1}, {@code n2}, … and its clients. */
    public Scenario raft(Setup setup) {
        Rules chosen = rules.apply(bugs.stream()
                .filter(bug -> setup.bug(bug.id(), bug.summary(), bug.options(), bug.needs()))
                .map(TargetFactory.Bug::id).toList());
        if (setup.nodes() > MAX_SERVERS) {
            throw new IllegalArgumentException(
                    "raft supports at most " + MAX_SERVERS + " nodes, not " + setup.nodes()
                            + "; use --nodes " + MAX_SERVERS);
        }
        RaftOptions options = RaftOptions.of(setup);
        Supplier<StateMachine> machine = options.clients().hasKeys() ? KeyValueStore::new : WordList::new;
        var servers = nodes(setup.nodes(), i -> node("n" + i, n -> new RaftActor(config(n, chosen, options, machine)))
                .state(new ServerView()::of));
        List<String> names = servers.stream().map(NodeSpec::name).toList();
        ActorScenario scenario = Scenario.of(servers).check(Invariants.properties(RaftInvariants.all()));
        if (options.clients().isReadyMade()) {
            scenario.workload(RaftWorkloads.of(options, names).recoversWithin(RECOVERY_TIME));
        } else {
            addOwnClients(scenario, options, names, machine);
        }
        return scenario
                .checkOnRequest(Invariants.properties(RaftInvariants.commitIndex()))
                .asynchronous()
                .recoversWithin(RECOVERY_TIME)
                .maxClockSkew(options.maxClockSkew())
                .tolerates(Fault.common(setup))
                .tolerates(Fault.STORAGE, Fault.SKEW)
                .tolerates(options.standsSeveredLinks() ? new Fault[] {Fault.SEVER} : new Fault[0]);
    }

    /** Adds clients whose replies show log indexes, and who can retry within a session. */
    private static void addOwnClients(
            Scenario scenario, RaftOptions options, List<String> servers, Supplier<StateMachine> machine) {
        scenario.commands(new RaftCommands(options, servers))
                .check(Invariants.properties(RaftInvariants.durability(ReplyParser::index),
                        Linearizability.of(new DataSpec(machine, options.clients() == Clients.KV))
                                .withReplies(answer -> ReplyParser.meaning(answer.text()))
                                .withReads(DataSpec::isRead)
                                .withRepetitions(),
                        options.standsSeveredLinks()
                                ? RaftInvariants.convergence(STAYS) : RaftInvariants.convergence(),
                        GeneralInvariants.noProgress(answer -> ReplyParser.index(answer) > 0)));
    }

    private static RaftConfig config(
            NodeContext node, Rules rules, RaftOptions options, Supplier<StateMachine> machine) {
        return RaftConfig.of(node.name(), node.nodes(), node::ref)
                .withStorage(new DiskStorage(node.disk()))
                .withStateMachine(machine)
                .withFeatures(options.features(node.executionSeed()))
                .withRules(rules);
    }
}
