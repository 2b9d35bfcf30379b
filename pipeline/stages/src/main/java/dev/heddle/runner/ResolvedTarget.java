package dev.heddle.runner;

import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.run.replay.Replayer;
import dev.heddle.harness.schedule.Checks;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.search.watchdog.Heartbeat;
import dev.heddle.harness.support.text.Quantity;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Narration;
import dev.heddle.report.explanation.Narrator;
import dev.heddle.report.explanation.Replays;
import dev.heddle.report.explanation.TargetReplays;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.stream.Stream;

/**
 * A target that was found and configured.
 *
 * @param header the configuration, with the target's actual number of nodes
 * @param target an instance to inspect; run it only if {@link #forWorker} is not used
 */
public record ResolvedTarget(TargetSource source, Header header, Target target) implements AutoCloseable {
    /**
     * Configures a target. Closes the source if that fails.
     *
     * @param help a suffix for errors about unknown bugs and options; may be empty
     * @throws UsageException if the header asks for something that the target does not have
     */
    public static ResolvedTarget open(TargetSource source, Header header, String help) {
        try {
            List<String> bugs = source.factory().bugs().stream().map(TargetFactory.Bug::id).toList();
            header.bugs().forEach(bug -> Nearest.checked("bug", bug, bugs, help));
            List<String> options = source.factory().options().stream().map(TargetFactory.Option::name).toList();
            header.targetOptions().keySet().forEach(o -> Nearest.checked("target option", o, options, help));
            Target target = create(source.factory(), header);
            return new ResolvedTarget(source, header.withNodes(target.nodes().size()), target);
        } catch (RuntimeException | HookError e) {
            source.close();
            throw e;
        }
    }

    /** Returns a copy with defaults for the options that the seeded bugs need. */
    public ResolvedTarget withOptionsOfBugs() {
        Header completed = source.factory().completed(header);
        return completed.equals(header)
                ? this
                : new ResolvedTarget(source, completed, create(source.factory(), completed));
    }

    public ResolvedTarget withTiming(Timing timing) {
        return new ResolvedTarget(source, header.withTiming(timing), target);
    }

    /** Returns a target for the calling worker; see {@link TargetSource#forWorker}. */
    public Target forWorker() {
        return create(source.forWorker(), header);
    }

    /** Returns a function from node count to target, for the calling worker. */
    public IntFunction<Target> ofAnySizeForWorker() {
        TargetFactory own = source.forWorker();
        return nodes -> own.create(header.withNodes(nodes));
    }

    /** Returns a new target with the given number of nodes, for a replay while no workers are starting. */
    public Target ofSize(int nodes) {
        return source.factory().create(header.withNodes(nodes));
    }

    /**
     * Returns a target of the given size without the seeded bugs, or empty if no bugs are enabled or the target rejects
     * this configuration.
     */
    public Optional<Target> withoutBugs(int nodes) {
        if (header.bugs().isEmpty()) {
            return Optional.empty();
        }
        try {
            return Optional.of(source.factory().create(header.withNodes(nodes).withBugs(List.of())));
        } catch (IllegalArgumentException | HookError refused) {
            return Optional.empty();
        }
    }

    /** Rejects a node count that the target would ignore, naming the setting that requested it. */
    public void checkNodes(String setting, int asked) {
        List<String> nodes = target.nodes();
        if (nodes.size() != asked && nodes.equals(nodesOf(header.withNodes(asked + 1)))) {
            throw new UsageException(setting + " " + asked + ": " + header.target() + " always has "
                    + Quantity.of(nodes.size(), "node") + " (" + String.join(", ", nodes) + "); remove " + setting);
        }
    }

    /** Rejects a schedule that names unknown nodes. */
    public void checkNames(String file, Schedule schedule) {
        try {
            Replayer.checkNames(schedule, target.nodes());
        } catch (IllegalArgumentException e) {
            throw new UsageException(file + ": " + e.getMessage(), e);
        }
    }

    private List<String> nodesOf(Header other) {
        try {
            return create(source.factory(), other).nodes();
        } catch (UsageException refused) {
            return List.of();
        }
    }

    /** Returns a target instance that uses the given kind of network. */
    public Target on(NetworkKind network) {
        return create(source.factory(), header.withNetwork(network));
    }

    /**
     * Returns the ids of the invariants to check: the selected ones minus the skipped ones. If none are selected, the
     * target's default invariants and the invariant of the recorded violation are checked.
     */
    public List<String> invariants() {
        List<String> usual = ids(target.invariants());
        List<String> optional = ids(target.optionalInvariants());
        List<String> known = Stream.concat(usual.stream(), optional.stream()).distinct().toList();
        Checks checks = header.checks();
        Stream.concat(checks.invariants().stream(), checks.skipped().stream())
                .forEach(id -> Nearest.checked("property", id, known));
        Stream<String> recorded = optional.stream().filter(id -> (header.violation() + " ").startsWith(id + " "));
        Stream<String> selected =
                checks.invariants().isEmpty() ? Stream.concat(usual.stream(), recorded) : checks.invariants().stream();
        return selected.filter(id -> !checks.skipped().contains(id)).toList();
    }

    private static List<String> ids(List<Invariant> invariants) {
        return invariants.stream().map(Invariant::id).toList();
    }

    /**
     * Replays a schedule strictly, and records its steps.
     *
     * @throws UncontrolledException if a handler hangs
     */
    public Replay.Result record(Schedule schedule) {
        Replay.Result result = Replay.recording(schedule).run(ofSize(schedule.header().nodes()), invariants());
        if (result.record() == null) {
            throw new UncontrolledException(((Outcome.Unsupported) result.outcome()).uncontrolled());
        }
        return result;
    }

    /** {@linkplain Narrator#tell Explains} the violation in a schedule. If that fails, the explanation says why. */
    public Explanation explanation(Schedule schedule, Violation violation, Map<Schedule, Long> passed) {
        return explanation(schedule, violation, passed, Narrator.Requester.UNINTERRUPTED);
    }

    Explanation explanation(
            Schedule schedule, Violation violation, Map<Schedule, Long> passed, Narrator.Requester requester) {
        Heartbeat heartbeat = new Heartbeat();
        int nodes = schedule.header().nodes();
        try {
            return HangGuard.replaying(schedule, () -> {
                try (Replayer withBugs = replayer(ofSize(nodes));
                        Replayer bugFree = withoutBugs(nodes).map(this::replayer).orElse(null)) {
                    Replays fixed = bugFree == null ? null : new TargetReplays(bugFree.checker(), heartbeat);
                    TargetReplays failing = new TargetReplays(withBugs.checker(), heartbeat);
                    Narration narration = new Narration(failing, schedule, violation, passed, requester);
                    return source.extensions().stream().flatMap(one -> one.explain(narration).stream()).findFirst()
                            .orElseGet(() -> Narrator.tell(failing, fixed, schedule, violation, passed, requester));
                }
            }, heartbeat);
        } catch (HookError | RuntimeException failed) {
            return Explanation.untold(violation, "a replay failed with " + failed);
        }
    }

    private Replayer replayer(Target own) {
        return new Replayer(own, own.invariants(invariants()), RunOptions.of(header));
    }

    /** Returns the lines of a source file, or an empty list; see {@link CodeUnderTest#source}. */
    public List<String> sourceOf(String file) {
        return source.factory().code().map(code -> code.source(file)).orElse(List.of());
    }

    /** Returns the {@linkplain CodeUnderTest#sourcePath path of a source file}. */
    public Optional<Path> sourcePath(String file) {
        return source.factory().code().flatMap(code -> code.sourcePath(file));
    }

    private static Target create(TargetFactory factory, Header header) {
        try {
            return factory.create(header);
        } catch (IllegalArgumentException e) {
            throw new UsageException(e);
        }
    }

    @Override
    public void close() {
        source.close();
    }
}
