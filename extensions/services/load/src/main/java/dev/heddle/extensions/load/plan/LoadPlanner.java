package dev.heddle.extensions.load.plan;

import dev.heddle.extensions.load.plan.Disturbance.Sequence;
import dev.heddle.extensions.load.plan.Disturbance.TimedFault;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.inject.fault.PartitionFault;
import dev.heddle.harness.inject.fault.Recover;
import dev.heddle.harness.inject.fault.Shutdown;
import dev.heddle.harness.inject.fault.SlowPeer;
import dev.heddle.harness.run.routine.TrialDurations;
import dev.heddle.harness.schedule.event.CallId;
import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import dev.heddle.harness.search.ledger.LedgerEntry;
import dev.heddle.harness.search.strategy.FuzzSettings;
import dev.heddle.harness.search.trial.Batch;
import dev.heddle.harness.search.trial.Planner;
import dev.heddle.harness.search.trial.Priority;
import dev.heddle.harness.search.trial.SearchPhase;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * The planner of the trials under load, each of which is a batch. They have only faults that last for a while, because
 * one lost message does not tip a system over.
 *
 * @param required the trials that a pass needs
 * @param others the other planned trials
 * @param seed the search's seed
 */
record LoadPlanner(List<Disturbance> required, List<Sequence> others, long seed) implements Planner {
    /** The time for which one of the application's nodes is down or paused. That is enough to build up a backlog. */
    private static final Duration BRIEF_OUTAGE = Duration.ofSeconds(10);

    /** The delay of each call during a slow restart. It stays below the 10 s after which a journal's call fails. */
    private static final Duration RESTART_DELAY = Duration.ofSeconds(8);

    private static final int MAX_RANDOM_FAULTS = 3;

    /** Returns the plan for the system in a world that has run under load, without faults. */
    static LoadPlanner of(World world, FuzzSettings settings, long seed) {
        List<String> peers = settings.enables(SlowPeer.NAME) ? world.network().slowPeers().called() : List.of();
        List<Disturbance> required = new ArrayList<>(peers.stream().map(Disturbance.StaysSlow::new).toList());
        List<Sequence> others = new ArrayList<>();
        for (Node node : distinctNodes(world)) {
            if (node.isServer()) {
                restart(node, settings).ifPresent(others::add);
            } else {
                restart(node, settings).ifPresent(required::add);
            }
            if (!node.isServer() && settings.enables("crash") && settings.restarts()) {
                peers.forEach(peer -> required.add(slowRestart(node.name(), peer)));
            }
            if (settings.enables("pause")) {
                others.add(single(node.name() + " pauses",
                        new TimedFault("pause", Faults.pause(node.name(), BRIEF_OUTAGE), BRIEF_OUTAGE)));
            }
            if (settings.enables("split") && settings.allows("heal") && world.size() > 1) {
                others.add(isolation(node, world));
            }
        }
        if (required.isEmpty() && !others.isEmpty()) {
            required.add(others.remove(0));
        }
        return new LoadPlanner(List.copyOf(required), List.copyOf(others), seed);
    }

    /** Returns the nodes that faults may hit, but only one of several replicas. */
    private static List<Node> distinctNodes(World world) {
        boolean hitsServers = world.options().serverFaults().share() > 0;
        List<Node> distinct = new ArrayList<>();
        for (Node node : world.nodes()) {
            boolean canBeHit = !node.isClient() && (hitsServers || !node.isServer());
            if (canBeHit && distinct.stream().noneMatch(other -> CallId.areReplicas(other.name(), node.name()))) {
                distinct.add(node);
            }
        }
        return distinct;
    }

    private static Optional<Sequence> restart(Node node, FuzzSettings settings) {
        String name = node.name();
        if (!settings.restarts()) {
            return Optional.empty();
        }
        if (settings.enables("crash")) {
            return Optional.of(single(name + " crashes",
                    new TimedFault("crash", new Crash(name), node.isServer() ? TrialDurations.OUTAGE : BRIEF_OUTAGE)));
        }
        if (settings.enables("shutdown") && node.host().isProcess()) {
            return Optional.of(
                    single(name + " restarts", new TimedFault("shutdown", new Shutdown(name), TrialDurations.OUTAGE)));
        }
        return Optional.empty();
    }

    private static Sequence slowRestart(String node, String peer) {
        return new Sequence(node + " restarts while " + peer + " is slow",
                List.of(new TimedFault("crash", new Crash(node), Duration.ofSeconds(1)),
                        new TimedFault(SlowPeer.NAME, new SlowPeer(peer, RESTART_DELAY, TrialDurations.OUTAGE),
                                Duration.ZERO),
                        new TimedFault("recover", new Recover(node), TrialDurations.OUTAGE)));
    }

    private static Sequence isolation(Node node, World world) {
        List<String> rest = world.nodes().stream().filter(other -> other != node).map(Node::name).toList();
        return single(node.name() + " is cut off",
                new TimedFault("split", new PartitionFault.Partition(List.of(List.of(node.name()), rest)),
                        TrialDurations.OUTAGE));
    }

    private static Sequence single(String words, TimedFault fault) {
        return new Sequence(words, List.of(fault));
    }

    /** Returns the entries of the trials that a pass needs. */
    Ledger requiredTrials() {
        return Ledger.sum(IntStream.range(0, required.size()).mapToObj(
                number -> Ledger.of(new Claim.UnderLoad(required.get(number).words()), LedgerEntry.requiredIn(number)))
                .toList());
    }

    @Override
    public Priority priority(long number) {
        return number < required.size() ? Priority.REQUIRED : Priority.OPTIONAL;
    }

    @Override
    public Optional<Batch<?>> batch(long number) {
        SearchPhase phase = priority(number).isUrgent() ? SearchPhase.UNDER_LOAD : SearchPhase.EXPLORING;
        return trial(number).map(disturbance -> Batch.of(phase, disturbance, LoadExecution::trial));
    }

    /**
     * Returns the trial that precedes a random execution, if there is one. After the planned trials, random ones become
     * ever rarer, because each costs as much as many executions without load.
     */
    private Optional<Disturbance> trial(long number) {
        List<Disturbance> planned = Stream.concat(required.stream(), others.stream()).toList();
        if (number < planned.size()) {
            return Optional.of(planned.get((int) number));
        }
        if (planned.isEmpty() || !isPerfectSquare(number - planned.size())) {
            return Optional.empty();
        }
        return Optional.of(draw(planned, Rng.ofExecution(seed, number)));
    }

    private static boolean isPerfectSquare(long number) {
        long root = (long) Math.sqrt((double) number);
        return root * root == number;
    }

    /** Returns a few planned faults with other gaps between them, and peers that are slow to any degree. */
    private Disturbance draw(List<Disturbance> planned, Rng rng) {
        List<TimedFault> faults = new ArrayList<>();
        for (int left = rng.nextBetween(1, MAX_RANDOM_FAULTS); left > 0; left--) {
            Disturbance model = rng.pick(planned);
            if (model instanceof Disturbance.StaysSlow slow) {
                SlowPeer fault = SlowPeer.draw(slow.peer(), rng);
                faults.add(new TimedFault(SlowPeer.NAME, fault, fault.length()));
            } else {
                for (TimedFault fault : ((Sequence) model).faults()) {
                    Duration pause = Duration.ofSeconds(rng.nextBetween(1, (int) TrialDurations.OUTAGE.toSeconds()));
                    faults.add(new TimedFault(fault.move(), fault.fault(), pause));
                }
            }
        }
        return new Sequence("random faults", faults);
    }
}
