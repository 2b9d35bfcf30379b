package dev.heddle.system.process;

import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.StableText;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.jvm.process.ExpectedPeers;
import dev.heddle.jvm.process.FailedFutures;
import dev.heddle.system.definition.Definition;
import java.net.HttpURLConnection;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The evidence for whether a process has come up. A reply that is not an error proves that it has. Without one, the
 * process counts as up unless it shows a sign of a failed start.
 */
final class ProcessHealth {
    /** The simulated time that a node needs to join a cluster with default settings, with a wide margin. */
    private static final long JOIN_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_QUOTED = 200;
    /** The number of starts after which a process that keeps exiting is not expected to come up. */
    private static final int MAX_FAILED_STARTS = 3;
    /** Matches the line that introduces an exception in a stack trace. The group is its class and message. */
    private static final Pattern EXCEPTION =
            Pattern.compile("(?m)^(?:Caused by: )?([\\w.$]+(?:Exception|Error)[\\w$]*(?:: .*)?)$");

    private static final String BLOCKS_FOREVER = "its main method blocks forever, and no check confirms that it"
            + " started correctly; check where it blocks, or add a client or a property";

    private final ProcessHost host;
    private final Definition scenario;
    private final World world;
    private final int firstClientEvent;
    private long launchedNanos;
    private boolean tookCommand;
    private boolean turnedAwayCommand;
    private boolean fatal;
    private boolean lostMainThread;
    /** The time at which the process ended without a crash or a signal. */
    private OptionalLong endedNanos = OptionalLong.empty();

    /** The first error, or null. */
    private Trouble trouble;

    /** The distinct calls that Heddle has blocked, by their descriptions. */
    private final Map<String, UncontrolledBehavior> blockedCalls = new LinkedHashMap<>();

    /** @param listening true if the process had an open port at that time */
    private record Trouble(String words, boolean afterFault, boolean listening) {}

    ProcessHealth(ProcessHost host, Definition scenario, World world) {
        this.host = host;
        this.scenario = scenario;
        this.world = world;
        firstClientEvent = world.clients().size();
    }

    void launched() {
        launchedNanos = world.nowNanos();
    }

    void lostMainThread() {
        lostMainThread = true;
    }

    void tookCommand() {
        tookCommand = true;
    }

    void turnedAwayCommand() {
        turnedAwayCommand = true;
    }

    void blocked(UncontrolledBehavior call) {
        blockedCalls.putIfAbsent(call.what(), call);
    }

    /** Records the first line of a logged error, and the root cause if a stack trace follows. */
    void logged(String error) {
        if (trouble == null) {
            String[] parts = StableText.of(error).strip().split("\\R", 2);
            Optional<String> cause = Stream.of(parts).skip(1).flatMap(trace -> EXCEPTION.matcher(trace).results())
                    .map(found -> found.group(1)).reduce((outer, inner) -> inner);
            record("logged " + quoted(parts[0]) + cause.map(root -> " with the cause " + quoted(root)).orElse(""));
        }
    }

    private static String quoted(String line) {
        return '"' + Excerpt.of(line, MAX_QUOTED) + '"';
    }

    /** Records a failure that ends the process, as a clause without a subject, such as "threw IOException". */
    void failed(String words) {
        fatal = true;
        record(words);
    }

    private void record(String words) {
        if (trouble == null && !host.wasAskedToEnd()) {
            trouble = new Trouble(words, host.isAffected(), listens());
        }
    }

    /** Records that the main method returned. If it returns during shutdown, it is not considered stuck. */
    void mainReturned() {
        if (host.wasAskedToEnd()) {
            world.port().remark(new Remark(Remark.Topic.SEEN, host.process().node().name(), BLOCKS_FOREVER));
        }
    }

    void ended() {
        if (endedNanos.isEmpty() && !host.wasAskedToEnd()) {
            endedNanos = OptionalLong.of(world.nowNanos());
            if (!blockedCalls.isEmpty() && neverComesUp()) {
                giveUp();
            }
        }
    }

    /** Returns true if a server keeps exiting before its first reply, and no fault or missing peer explains that. */
    private boolean neverComesUp() {
        if (host.process().node().incarnation() < MAX_FAILED_STARTS || !world.faultFree()) {
            return false;
        }
        if (ExpectedPeers.of(host.process()).firstMissing().isPresent()) {
            return false;
        }
        return getsCommands() && repliesFrom(0).findAny().isEmpty() && problem().isPresent();
    }

    /** Ends the execution of a process that keeps exiting after blocked calls. */
    private void giveUp() {
        String symptom = (trouble == null ? "exited" : trouble.words + " and exited") + " before it served any request";
        StartDiagnosis diagnosis = new StartDiagnosis(host);
        if (!diagnosis.blameBlockedCall(symptom)) {
            // The caller may be a library's callback, which must not get the error.
            host.later("failed-start", 0, () -> {
                throw diagnosis.ended(symptom);
            });
        }
    }

    Collection<UncontrolledBehavior> blockedCalls() {
        return blockedCalls.values();
    }

    /** Returns true if no fault has occurred, and the process has ended by itself. */
    boolean endedWithoutFault() {
        return endedByItself() && world.faultFree();
    }

    /** Returns true if others can use the process. Unlike the absence of a problem, that is never undone by waiting. */
    boolean isOpen() {
        return hasServed() || (trouble == null && (listens() || host.plugin.wasMember()));
    }

    /** Returns the simulated time from the call to the main method until now, or until the process ended. */
    long ageNanos() {
        return endedNanos.orElse(world.nowNanos()) - launchedNanos;
    }

    /** Returns true if waiting longer cannot change whether the process counts as started. */
    boolean isComplete() {
        return endedByItself() || hasServed() || isUpWithoutTimers();
    }

    /** Returns true if the node is up, but no timer is left that could make anything happen. */
    private boolean isUpWithoutTimers() {
        return host.process().node().up() && world.time().next() == null;
    }

    /** Returns true if the process must accept commands but has neither shown that it can nor joined a cluster. */
    boolean isUnproven() {
        return hasNoWayIn() && !host.plugin.wasMember();
    }

    /** Returns true if clients call the application, and this process has neither a port nor an actor for them. */
    boolean hasYetToListen() {
        return (getsCommands() || scenario.hasClients()) && !tookCommand && !listens() && !hasServed();
    }

    private boolean hasNoWayIn() {
        return getsCommands() && !tookCommand && !listens() && !endedByItself() && !hasServed();
    }

    /**
     * Returns true if faults may have kept the process out of its cluster, so that it counts as neither up nor failed.
     */
    boolean wasKeptFromJoining() {
        return isLateToJoin() && !hadTimeToJoin() && !hasServed();
    }

    private boolean isLateToJoin() {
        return ageNanos() > JOIN_NANOS && !host.plugin.wasMember() && !host.plugin.hasJoined();
    }

    private boolean hadTimeToJoin() {
        if (!host.isAffected()) {
            return true;
        }
        boolean isHealed = world.network().cuts() == 0 && world.nodeSet().upCount() == world.size();
        long calmSinceNanos = Math.max(world.cluster().lastFaultNanos(), world.phases().recoveryBeginNanos());
        return isHealed && world.nowNanos() - calmSinceNanos > JOIN_NANOS;
    }

    private boolean endedByItself() {
        return endedNanos.isPresent();
    }

    boolean hasServed() {
        return replies().anyMatch(reply -> !reply.error());
    }

    /** Returns true if the main method seems to have died between opening its port and adding its routes. */
    boolean lacksRoutes() {
        return lostMainThread && replies().allMatch(reply -> reply.status() == HttpURLConnection.HTTP_NOT_FOUND);
    }

    private Stream<Reply> replies() {
        return repliesFrom(firstClientEvent);
    }

    /** Returns the node's replies, from the client event with the given index on. */
    private Stream<Reply> repliesFrom(int firstEvent) {
        List<ClientEvent> events = world.clients();
        return events.subList(firstEvent, events.size()).stream().filter(event -> event.node() == index())
                .filter(ClientEvent.Replied.class::isInstance).map(event -> ((ClientEvent.Replied) event).reply());
    }

    /** Describes the symptom of a failed start and its remedy, as a clause that begins with "it". */
    Optional<String> problem() {
        return symptom().map(clause -> needsOutput(clause) ? clause + host.output.lastLines("; ") : clause);
    }

    private boolean needsOutput(String symptom) {
        if (symptom.equals(BLOCKS_FOREVER)) {
            // Another execution may withdraw that remark, by its exact text.
            return false;
        }
        return !host.output.recentLines().stream().allMatch(symptom::contains);
    }

    private Optional<String> symptom() {
        if (hasServed()) {
            return Optional.empty();
        }
        boolean isDeclaredReady = scenario.spec.ready != null && world.phases().isReady();
        if (isDeclaredReady && !fatal) {
            return Optional.empty();
        }
        Optional<String> peer = ExpectedPeers.of(host.process()).firstMissing();
        boolean waitsForPeer = host.isStarting() && !listens() && !host.plugin.wasMember();
        if (peer.isPresent() && (trouble != null || endedByItself() || waitsForPeer)) {
            return Optional.of("it " + peer.get() + (trouble == null ? "" : ", and " + trouble.words)
                    + "; add that peer to the scenario, as a process or a service" + unlessHarmless());
        }
        Optional<String> problem = endedByItself() ? problemOfEnded() : problemOfRunning();
        return problem.or(this::lostException);
    }

    private Optional<String> lostException() {
        Optional<Throwable> lost = host.process().futures().first(FailedFutures.State.LOST);
        if (lost.isEmpty() || isObserved()) {
            return Optional.empty();
        }
        return Optional.of("it threw " + StableText.of((Object) lost.get()) + " in a future that was never read, and"
                + " no check confirms that it started correctly;"
                + " handle that exception, or add a client or a property");
    }

    private boolean isObserved() {
        return listens() || tookCommand || hasProperties();
    }

    private Optional<String> problemOfEnded() {
        if (trouble != null) {
            boolean wasUp = trouble.afterFault && (trouble.listening || host.plugin.wasMember());
            return wasUp ? Optional.empty()
                    : Optional.of("it " + trouble.words + " and exited; fix that error" + unlessHarmless());
        }
        return getsCommands() && !tookCommand
                ? Optional.of("it exited before receiving a command; keep it running, or do not send it commands")
                : Optional.empty();
    }

    private Optional<String> problemOfRunning() {
        if (turnedAwayCommand && hasNoWayIn()) {
            return Optional.of("it has no port or actor to receive commands; check where its main method is blocked");
        }
        if (host.plugin.wasMember()) {
            return Optional.empty();
        }
        if (isLateToJoin() && hadTimeToJoin()) {
            return Optional.of("it did not join its cluster" + (trouble == null ? "" : ", and " + trouble.words)
                    + "; check its seed nodes and the name of its actor system, or start Cluster Bootstrap");
        }
        if (trouble == null) {
            return waitsForEver() ? Optional.of(BLOCKS_FOREVER) : Optional.empty();
        }
        if (trouble.afterFault || isObserved()) {
            return Optional.empty();
        }
        return Optional.of("it " + trouble.words
                + " before any fault was injected, and no check confirms that it started correctly; fix that"
                + " error, or add a client or a property");
    }

    private boolean waitsForEver() {
        return host.isStarting() && !host.plugin.isActive() && !isObserved() && !host.isAffected()
                && isUpWithoutTimers();
    }

    /** Returns true if the process exited silently, and nothing distinguishes a finished job from one that gave up. */
    boolean endedUnobserved() {
        return endedByItself() && trouble == null && !tookCommand && !hasServed() && !hasProperties()
                && lostException().isEmpty();
    }

    /** Returns true if no peer, client or property needs the process to keep running. */
    boolean isLoneJob() {
        return world.size() == 1 && !getsCommands() && !hasProperties();
    }

    private boolean hasProperties() {
        return !scenario.invariants.stream().allMatch(Invariant::builtIn);
    }

    private String unlessHarmless() {
        return fatal ? "" : ", or use readyWhen to specify when the application is up";
    }

    private boolean getsCommands() {
        return scenario.commands() != null && scenario.commands().addresses(host.process().node().name());
    }

    private boolean listens() {
        return !host.serverPorts().isEmpty();
    }

    private int index() {
        return host.process().node().index();
    }
}
