package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.fault.Crash;
import dev.heddle.harness.inject.fault.FaultKind;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The source of serious faults, their repairs and an operator's actions, which follow each other at the system's own
 * pace. The name is Jepsen's.
 *
 * <p>Many failures need a fault that strikes while the system is still dealing with an earlier one, or just after it
 * has done so (Gunawi et al., NSDI 2011). Independently timed faults rarely do that, and if they are frequent, the
 * system never serves, and its properties hold vacuously. So after each change, the nemesis waits for a {@link Cue}. If
 * the system has coped, it mostly adds a fault, and otherwise it mostly repairs one.
 */
final class Nemesis implements PerturbationSource {
    /** The ratio of the stated reaction time to the shortest time scale. Libraries are often tuned to be that quick. */
    private static final int SCALE_RANGE = 100;
    /** The range of a wait or a pause, as multiples of the time scale. */
    private static final double SHORTEST_WAIT = 0.5;
    private static final double LONGEST_WAIT = 3;
    /** The longest delay after a cue, as a multiple of the time scale. */
    private static final double LONGEST_DELAY = 0.7;
    /** The time that a system usually gets to form, as a multiple of the longest time scale. */
    private static final double FORMING = 0.2;

    /** The probability of a further fault if the system copes with the open ones. */
    private static final double ESCALATION = 0.7;
    /** The probabilities with which an open fault moves on to other nodes, of which each round has one. */
    private static final List<Double> MOVE_RATES = List.of(0.0, Profile.RARELY, 1.0);

    /** The most repairs and actions for each fault that the round may have. */
    private static final int CHANGES_PER_FAULT = 6;

    /** The events for which the nemesis waits. It gives up on each after a few time scales. */
    private enum Cue {
        /** A client has been served since the last change. */
        SERVED,
        /** Another node has become the leader. */
        NEW_LEADER,
        /** About one time scale has passed. */
        TIME
    }

    /**
     * The collaborators of a nemesis.
     *
     * @param kinds returns the kinds of fault that can act now
     * @param end ends the round at a time in nanoseconds
     */
    record Links(Supplier<List<FaultKind>> kinds, SteadyClients clients, LongConsumer end) {}

    private final World world;
    private final ClientProgress progress;
    private final Links links;
    private final Rng rng;
    private final OpenFaults faults;
    private final OperatorTurns operator;
    private final RecoveryFaults recoveries;

    // Each round draws these parameters anew.
    private final List<Cue> cues;
    private final long kindsSeed;
    private final double persistence;
    private final double moveRate;
    private final boolean learns;
    private final double longestScaleNanos;
    /** The time that the system is taken to need for noticing a fault and reacting to it. */
    private double scaleNanos;

    /** The time that the system has last needed to replace its leader, or the longest time scale before that. */
    private double failoverNanos;
    private int faultsLeft;
    private int changesLeft;
    private long roundEndNanos;
    private Cue cue = Cue.TIME;
    private long changeNanos;
    private int leaderChanges;
    /** True if the last change was a fault on the leader. */
    private boolean hasHitLeader;
    /** The node that has crashed in its recovery since the last change. */
    private Optional<Node> halfRecovered = Optional.empty();
    private boolean hasPlannedRestart;
    private boolean isOver;

    Nemesis(RoundContext round, int maxFaults, Links links, Rng rng) {
        this.links = links;
        this.rng = rng;
        world = round.world();
        progress = round.progress();
        faults = new OpenFaults(world, round.settings(), rng.fork());
        operator = new OperatorTurns(round, rng.fork());
        boolean hasClients = round.settings().sendsCommands();
        cues = rng.subset(Stream.of(Cue.values()).filter(one -> hasClients || one != Cue.SERVED).toList());
        kindsSeed = rng.nextLong();
        recoveries = new RecoveryFaults(world, round.settings(), faults, new Rng(~kindsSeed));
        persistence = rng.nextDouble() * ESCALATION;
        moveRate = rng.pick(MOVE_RATES);
        learns = rng.chance(Profile.OFTEN);
        long roundNanos = round.bounds().limits().nanos();
        long reactionNanos = round.bounds().reaction().isZero() ? roundNanos : round.bounds().reaction().toNanos();
        longestScaleNanos = Math.min(reactionNanos, roundNanos / LONGEST_WAIT);
        failoverNanos = longestScaleNanos;
        // Of two draws, the longer one is less often too short for the system to notice anything.
        double firstDrawNanos = drawScale();
        scaleNanos = Math.max(firstDrawNanos, drawScale());
        faultsLeft = maxFaults;
        changesLeft = CHANGES_PER_FAULT * maxFaults;
    }

    /** Returns true if a serious fault or an operator is enabled, and the user has given no such fault a weight. */
    static boolean isPossible(FuzzSettings settings) {
        boolean hasWork = OpenFaults.SERIOUS.stream().anyMatch(settings.faults()::contains)
                || !settings.workload().actions().isEmpty();
        return hasWork && settings.weights().keySet().stream().filter(settings::allows)
                .flatMap(move -> Faults.ofMove(move).stream()).noneMatch(OpenFaults.SERIOUS::contains);
    }

    /** Returns the settings for the independent faults that accompany a nemesis. */
    static FuzzSettings withMinorFaults(FuzzSettings settings) {
        return settings.withFaults(kind -> !OpenFaults.SERIOUS.contains(kind));
    }

    private double drawScale() {
        return rng.nextLogUniform(longestScaleNanos / SCALE_RANGE, longestScaleNanos);
    }

    /** Plans the first change. With only a few faults, it may come at any time that leaves room for their effects. */
    void begin(Agenda agenda, long roundNanos) {
        double spareNanos = Math.max(0, roundNanos - aftermathNanos() - faultsLeft * LONGEST_WAIT * scaleNanos);
        changeNanos = world.nowNanos();
        roundEndNanos = changeNanos + roundNanos;
        // A system that never gets to form has little to lose.
        double formingNanos = rng.chance(Profile.MOSTLY) ? longestScaleNanos * FORMING : 0;
        planChange(agenda, changeNanos, formingNanos + rng.nextDouble() * (spareNanos + SHORTEST_WAIT * scaleNanos));
    }

    private double aftermathNanos() {
        return Profile.AFTERMATH_REACTIONS * Math.min(failoverNanos, LONGEST_WAIT * scaleNanos);
    }

    @Override
    public void plan(World any, Agenda agenda) {
        progress.update();
        boolean hasNewLeader = world.leadership().changes() != leaderChanges;
        leaderChanges = world.leadership().changes();
        if (hasNewLeader && hasHitLeader) {
            failoverNanos = Math.min(longestScaleNanos, world.nowNanos() - changeNanos);
            learn(world.nowNanos() - changeNanos);
        }
        if (hasNewLeader && faultsLeft > 0 && !isOver) {
            recoveries.afterElection();
        }
        recoveries.plan(agenda).ifPresent(victim -> {
            halfRecovered = Optional.of(victim);
            faultsLeft = Math.max(0, faultsLeft - 1);
        });
        boolean isCued = switch (cue) {
            case SERVED -> progress.wasServedAfter(changeNanos);
            case NEW_LEADER -> hasNewLeader;
            case TIME -> false;
        };
        if (isCued || (halfRecovered.isPresent() && !hasPlannedRestart)) {
            hasPlannedRestart = halfRecovered.isPresent();
            cue = Cue.TIME;
            double shortestNanos = Profile.MOMENT_NANOS.quantile(0);
            planChange(agenda, world.nowNanos(),
                    rng.nextLogUniform(shortestNanos, Math.max(shortestNanos, LONGEST_DELAY * scaleNanos)));
        }
    }

    private void learn(double nanos) {
        hasHitLeader = false;
        if (learns) {
            scaleNanos = Math.clamp(nanos, longestScaleNanos / SCALE_RANGE, longestScaleNanos);
        }
    }

    /** Plans the next change. Of several plans for it, the earliest wins. */
    private void planChange(Agenda agenda, long fromNanos, double delayNanos) {
        int plannedFor = changesLeft;
        long nanos = Agenda.later(fromNanos, delayNanos);
        agenda.add(nanos, () -> changesLeft == plannedFor ? change(agenda, nanos) : List.of());
    }

    private List<ExternalAction> change(Agenda agenda, long nanos) {
        if (hasHitLeader) {
            // The system has not reacted, so it must be slower than assumed.
            learn(Math.max(scaleNanos, 2.0 * (nanos - changeNanos)));
        }
        List<ExternalAction> events = halfRecovered.map(victim -> recoveries.afterCrashOf(victim, nanos))
                .orElseGet(() -> recoveries.accompany(choose(agenda, nanos), nanos));
        halfRecovered = Optional.empty();
        hasPlannedRestart = false;
        changesLeft--;
        changeNanos = nanos;
        links.clients.surround(nanos, firstVictim(events), agenda);
        boolean hasTime = nanos + aftermathNanos() < roundEndNanos;
        if (hasTime && changesLeft > 0 && (faultsLeft > 0 || rng.chance(Profile.OFTEN))) {
            awaitCue(agenda);
        } else {
            cue = Cue.TIME;
            isOver = true;
            recoveries.stop();
            links.end.accept(Agenda.later(nanos, aftermathNanos()));
        }
        return events;
    }

    private void awaitCue(Agenda agenda) {
        cue = rng.pick(cues);
        double scales = cue == Cue.TIME
                ? rng.nextDouble() * Math.min(LONGEST_WAIT, LONGEST_DELAY * longestScaleNanos / scaleNanos)
                : rng.nextLogUniform(2 * SHORTEST_WAIT, LONGEST_WAIT);
        planChange(agenda, changeNanos, Profile.MOMENT_NANOS.quantile(0) + scales * scaleNanos);
    }

    private List<ExternalAction> choose(Agenda agenda, long nanos) {
        if (operator.takesPart() && rng.chance(Profile.RARELY)) {
            return operator.next();
        }
        List<ExternalAction> repairs = faults.repairs();
        if (repairs.isEmpty()) {
            return strike(agenda, nanos);
        }
        ExternalAction repair = rng.pick(repairs);
        if (rng.chance(moveRate)) {
            return move(repair, agenda, nanos);
        }
        boolean escalates = rng.chance(progress.wasServedAfter(changeNanos) ? ESCALATION : persistence);
        List<ExternalAction> fault = escalates ? strike(agenda, nanos) : List.of();
        return fault.isEmpty() ? faults.repair(repair, fault) : fault;
    }

    /** Moves a fault on to other nodes, which thus meet it with outdated knowledge of its earlier victims. */
    private List<ExternalAction> move(ExternalAction repair, Agenda agenda, long nanos) {
        List<ExternalAction> fault = faultsLeft > 0 ? noted(faults.beginElsewhere(repair)) : List.of();
        if (fault.isEmpty()) {
            return faults.repair(repair, fault);
        }
        double overlapNanos = rng.chance(Profile.OFTEN) ? 0 : Profile.MOMENT_NANOS.next(rng);
        agenda.add(Agenda.later(nanos, overlapNanos), () -> faults.repair(repair, fault));
        return fault;
    }

    private List<ExternalAction> strike(Agenda agenda, long nanos) {
        // Which kinds can act is known only when a fault is due.
        List<FaultKind> kinds =
                new Rng(kindsSeed).subset(OpenFaults.SERIOUS.stream().filter(links.kinds.get()::contains).toList());
        if (faultsLeft == 0 || kinds.isEmpty()) {
            return List.of();
        }
        Duration length = Duration.ofNanos((long) (scaleNanos * rng.nextLogUniform(SHORTEST_WAIT, LONGEST_WAIT)));
        List<ExternalAction> fault = noted(faults.begin(rng.pick(kinds), length));
        if (fault.size() != 1 || !(fault.getFirst() instanceof Crash crash)) {
            return fault;
        }
        return Stream.concat(fault.stream(), recoveries.stallPeers(crash, length, agenda, nanos).stream()).toList();
    }

    /** Records that a fault is about to be injected, and returns it. */
    private List<ExternalAction> noted(List<ExternalAction> fault) {
        if (!fault.isEmpty()) {
            faultsLeft--;
            List<Node> leaders = world.leadership().leaders();
            hasHitLeader = !leaders.isEmpty() && fault.get(0).victims().contains(leaders.get(0).name());
        }
        return fault;
    }

    private @Nullable Node firstVictim(List<ExternalAction> events) {
        List<String> victims = events.stream().flatMap(event -> event.victims().stream()).toList();
        return world.leadership().leaders().stream().filter(leader -> victims.contains(leader.name())).findFirst()
                .orElse(victims.isEmpty() ? null : world.node(victims.get(0)));
    }
}
