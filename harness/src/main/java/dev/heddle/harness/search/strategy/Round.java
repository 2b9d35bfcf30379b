package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.ExternalAction;
import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.inject.fault.NetworkFault;
import dev.heddle.harness.inject.phase.BeginRecovery;
import dev.heddle.harness.inject.phase.Boot;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Strategy;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.schedule.event.Intervention;
import dev.heddle.harness.search.interleaving.ChoicePoints;
import dev.heddle.harness.support.Initializer;
import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Packet;
import dev.heddle.harness.world.delivery.SimulatedTime;
import dev.heddle.harness.world.delivery.Timer;
import dev.heddle.harness.world.host.Impairment;
import dev.heddle.harness.world.thread.Granularity;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The search's strategy for one round of a scenario. It starts the nodes, waits until they are ready, perturbs them,
 * and then ends the execution or begins the recovery phase. A few rounds first go into {@link Overtime}.
 *
 * <p>In simulated time, steps happen when they are due, and {@linkplain PerturbationSource sources} add commands and
 * faults to an agenda. In asynchronous time, each step is drawn.
 */
public final class Round implements Strategy {

    /** The limits within which a system must become ready. */
    private static final Limits UNTIL_READY = Limits.ofTime(Duration.ofMinutes(10));
    private static final long MAX_OVERRUN_NANOS = TimeUnit.SECONDS.toNanos(1);

    /**
     * The length and pace of a round.
     *
     * @param reaction the time that the target takes to react to a fault; zero in asynchronous time, or if unknown
     * @param recoveryMillis the length of the recovery phase; 0 for none
     * @param recoveryShare the probability of a recovery phase, which begins at a random point before the limits
     */
    public record Bounds(Limits limits, Duration reaction, int recoveryMillis, double recoveryShare) {}

    private enum Stage {
        BEFORE_FIRST_CHOICE,
        /** The nodes boot, and the system becomes ready. */
        STARTING,
        /** Commands and faults follow the agenda. */
        PERTURBING,
        /** The faults are over, but slow timers have yet to run. */
        OVERTIME,
        AFTER_OVERTIME
    }

    private final FuzzSettings settings;
    private final Bounds bounds;
    private final Profile profile;
    private final Rng rng;
    /** The generator of the sources that only some settings have, so that they do not shift the other draws. */
    private final Rng optionalRng;
    private final boolean hasNemesis;
    private final FaultSelector selector;
    private final RandomStrategy moves;
    private final List<PerturbationSource> sources = new ArrayList<>();

    /** The start of the recovery phase, if the round has one. */
    private final Optional<BeginRecovery> recovery;

    /** The fraction of the limits after which the perturbations end. */
    private final double length;
    /**
     * True if an idle round does not wait for a timer beyond its end. Waiting reaches late timers, but it also
     * postpones the deadlines of the recovery phase, which such a timer should miss.
     */
    private final boolean endsOnTime;
    private long maxDeliveries;

    private Stage stage = Stage.BEFORE_FIRST_CHOICE;
    private RoundInterleaving interleaving;
    private Agenda agenda;
    private @Nullable Overtime overtime;
    /** The part of the user's limit on commands that is kept for the overtime. */
    private int reservedCommands;
    private long quietUntilNanos;

    public Round(FuzzSettings settings, Bounds bounds, Profile profile, Rng rng) {
        this.settings = settings;
        this.bounds = bounds;
        this.profile = profile;
        this.rng = rng.fork();
        Limits limits = bounds.limits();
        // Without a reaction time, a system of actors needs faults between its steps, and not seconds apart.
        boolean isPaced = !bounds.reaction().isZero() || settings.workload().isEndless();
        hasNemesis = profile.nemesisFaults() > 0 && isPaced && limits.timed() && Nemesis.isPossible(settings);
        selector = new FaultSelector(settings, profile);
        moves = new RandomStrategy(hasNemesis ? Nemesis.withMinorFaults(settings) : settings,
                Math.min(Profile.MAX_COMMANDS, profile.size()), selector::select, rng);
        Rng end = this.rng.fork();
        boolean recovers = bounds.recoveryMillis() > 0 && end.chance(bounds.recoveryShare());
        recovery = recovers ? Optional.of(new BeginRecovery(bounds.recoveryMillis())) : Optional.empty();
        length = recovers ? end.nextDouble() : 1;
        endsOnTime = recovers && end.chance(Profile.OFTEN);
        optionalRng = end.fork();
        maxDeliveries = (long) (length * limits.deliveries());
    }

    /** Returns a strategy in simulated time with only independent commands and faults, which can start at any step. */
    public static Strategy endless(FuzzSettings settings, Duration reaction, Rng rng) {
        Bounds bounds = new Bounds(Limits.ofDeliveries(Long.MAX_VALUE), reaction, 0, 0);
        return new Round(settings, bounds, Profile.PLAIN, rng);
    }

    @Override
    public @Nullable Action choose(World world) {
        if (world.simulated() && world.time().next() instanceof Packet packet) {
            selector.notice(packet);
        }
        Action action = next(world);
        if (action instanceof Intervention timed && isFault(timed.action())) {
            selector.faultInjected();
        }
        return action;
    }

    private static boolean isFault(Action action) {
        return !(action instanceof ExternalAction external && external.faultFree());
    }

    private @Nullable Action next(World world) {
        if (stage == Stage.BEFORE_FIRST_CHOICE) {
            beginInterleaving(world);
            stage = Stage.STARTING;
        }
        if (stage == Stage.STARTING && world.nodeSet().isBooting()) {
            return boot(world);
        }
        if (!world.phases().isReady()) {
            return warmUp(world);
        }
        if (stage == Stage.STARTING) {
            beginPerturbing(world);
            stage = Stage.PERTURBING;
        }
        Action action = stage == Stage.PERTURBING ? perturb(world) : null;
        if (action == null) {
            action = overtime(world);
        }
        return action != null ? action : end(world);
    }

    /** Returns the next step, command or fault, or null if the perturbations are over. */
    private @Nullable Action perturb(World world) {
        if (world.phases().deliveriesInRound() >= maxDeliveries || world.nowNanos() >= agenda.endNanos()) {
            return null;
        }
        return world.simulated() ? nextDue(world) : moves.choose(world);
    }

    /** Returns the next action of the overtime, or null if the round has none, or if it is over. */
    private @Nullable Action overtime(World world) {
        if (stage == Stage.PERTURBING && needsOvertime(world)) {
            moves.commands().allow(moves.commands().left() + reservedCommands);
            overtime = new Overtime(settings, bounds, moves.commands(), optionalRng.fork());
            stage = Stage.OVERTIME;
        }
        if (stage != Stage.OVERTIME) {
            return null;
        }
        Action action = Objects.requireNonNull(overtime).choose(world);
        if (action == null) {
            stage = Stage.AFTER_OVERTIME;
        }
        return action;
    }

    private boolean needsOvertime(World world) {
        return profile.allowsOvertime() && bounds.limits().extensible() && world.simulated()
                && !Overtime.targets(world, bounds).isEmpty();
    }

    @Initializer
    private void beginInterleaving(World world) {
        interleaving = new RoundInterleaving(world, profile, rng.fork());
        world.preemptions().search(interleaving);
        boolean goesDeep =
                profile.goesBeyondKnownPoints() && profile.turn().plannedGranularity() == Granularity.LIBRARIES;
        if (goesDeep || (settings.workload().drivesLibrary() && profile.preemptsDrivenLibrary())) {
            world.preemptions().depth(Depth.LIBRARIES);
        }
        if (profile.ordersMessages()) {
            moves.orderMessagesBy(profile.turn().scheduler(new ChoicePoints(), rng.fork()));
        }
    }

    /** Returns the next boot, or a fault that precedes the boots. */
    private @Nullable Action boot(World world) {
        Action action = moves.choose(world);
        if (action == null) {
            return null;
        }
        // In simulated time, a replay boots the nodes by itself, and follows the schedule for everything else.
        return world.simulated() && !(action instanceof Boot) ? new Intervention(0, action) : action;
    }

    /** Returns the next step in a fair order, or null if the system will not become ready. */
    public static @Nullable Action warmUp(World world) {
        if (world.deliveries() >= UNTIL_READY.deliveries()
                || world.nowNanos() - World.EPOCH_NANOS >= UNTIL_READY.nanos()) {
            return null;
        }
        Action oldest = world.model().oldest();
        return oldest != null ? oldest : world.model().dueFirst();
    }

    @Initializer
    private void beginPerturbing(World world) {
        Limits limits = bounds.limits();
        long now = world.nowNanos();
        agenda = new Agenda(world, limits.timed() ? now + (long) (length * limits.nanos()) : Long.MAX_VALUE);
        if (!world.simulated()) {
            return;
        }
        long limitNanos = limits.timed() ? now + limits.nanos() : Long.MAX_VALUE;
        if (settings.limitsCommands() && needsOvertime(world)) {
            reservedCommands = moves.commands().left() / 2;
            moves.commands().allow(moves.commands().left() - reservedCommands);
        }
        sources.add(new AtGaps(moves, bounds.reaction(), profile, rng.fork()));
        if (settings.allows(CommandMove.NAME)) {
            // As a source, it begins only after the quiet period.
            sources.add((any, planned) -> interleaving.overlapWith(moves.commands(), planned));
        }
        RoundContext round = new RoundContext(world, settings, bounds, moves.commands(), new ClientProgress(world));
        SteadyClients clients = new SteadyClients(round, optionalRng.fork());
        if (hasSteadyClients()) {
            sources.add(clients);
        }
        boolean nemesisActs = hasNemesis && Nemesis.isPossible(settings.withFaults(kind -> kind.appliesTo(world)));
        if (nemesisActs) {
            recoverAt(limitNanos);
            Nemesis.Links links = new Nemesis.Links(() -> selector.select(world).kinds(), clients,
                    nanos -> recoverAt(Math.min(limitNanos, nanos)));
            Nemesis nemesis = new Nemesis(round, profile.nemesisFaults(), links, rng.fork());
            nemesis.begin(agenda, limits.nanos());
            sources.add(nemesis);
        }
        // Without a reaction time, the gaps between faults are measured in steps, and so they hit calls anyway.
        if (!bounds.reaction().isZero()) {
            aimAtTraffic(world, nemesisActs);
        }
        if (Rollout.isPossible(world.nodes(), settings) && rng.chance(Profile.MOSTLY)) {
            sources.add(new Rollout(settings, selector, moves.commands(), rng.fork()));
            recoverAt(limitNanos);
        } else if (!nemesisActs && limits.timed() && settings.workload() != Workload.NONE
                && rng.chance(Profile.RARELY)) {
            // Many systems serve only some time after their start, and do not signal when.
            quietUntilNanos = now + (long) (rng.nextDouble() * (agenda.endNanos() - now));
        }
    }

    private boolean hasSteadyClients() {
        if (!bounds.limits().timed() || !settings.sendsCommands() || settings.weights().containsKey(CommandMove.NAME)) {
            return false;
        }
        // With steady commands, the idle timeouts that a round with a timer rate waits for would not expire.
        return settings.workload().isEndless() || (!bounds.reaction().isZero() && profile.timerRate() == 0);
    }

    /** Moves the start of the recovery phase, if there is one. */
    private void recoverAt(long nanos) {
        if (recovery.isPresent()) {
            agenda.endAt(nanos);
            maxDeliveries = bounds.limits().deliveries() / 2;
        }
    }

    private void aimAtTraffic(World world, boolean nemesisActs) {
        if (profile.callRate() > 0) {
            sources.add(new AtCalls(settings, selector, profile.callRate(), rng.fork()));
        }
        // Some properties are checked only in rounds without faults, so those rounds must not become too rare.
        boolean impairs = (nemesisActs || profile.callRate() > 0) && rng.chance(Profile.MOSTLY);
        sources.add(new AtPackets(() -> impairmentsOf(selector.select(world), impairs), profile.packetRate(),
                optionalRng.fork()));
        if (!rng.chance(Profile.OFTEN)) {
            sources.add(new AtPackets(allowed(NetworkFault.ORDINARY.stream()), profile.packetRate(), rng.fork()));
        }
    }

    /** @param impairs false if only a kind of fault whose turn it is may impair packets */
    private List<Impairment> impairmentsOf(FaultSelector.Selection selection, boolean impairs) {
        if (!impairs && !selection.focused()) {
            return List.of();
        }
        return allowed(selection.kinds().stream().flatMap(kind -> kind.impairments().stream()));
    }

    private List<Impairment> allowed(Stream<Impairment> impairments) {
        return impairments.filter(impairment -> settings.allows(impairment.id())).toList();
    }

    private @Nullable Action nextDue(World world) {
        if (world.time().nextNanos() > quietUntilNanos) {
            quietUntilNanos = 0;
            for (PerturbationSource source : sources) {
                source.plan(world, agenda);
            }
        }
        Action next = agenda.next();
        boolean overruns = next instanceof Timer && world.time().nextNanos() - agenda.endNanos() > MAX_OVERRUN_NANOS;
        return endsOnTime && overruns ? null : next;
    }

    /** Returns the start of the recovery phase, a step that is due before it, or null to end the execution. */
    private @Nullable Action end(World world) {
        if (!world.simulated()) {
            return recovery.orElse(null);
        }
        long now = world.nowNanos();
        long latestNanos = Math.min(world.time().nextNanos(), now + SimulatedTime.STALL_NANOS);
        if (latestNanos == now) {
            // An intervention needs a gap between two steps.
            return world.time().next();
        }
        return recovery.isPresent() ? world.time().between(now, latestNanos, recovery.get()) : null;
    }
}
