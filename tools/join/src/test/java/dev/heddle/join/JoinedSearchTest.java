package dev.heddle.join;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.hazelcast.config.Config;
import com.hazelcast.core.DistributedObject;
import com.hazelcast.core.Hazelcast;
import com.hazelcast.core.HazelcastInstance;
import com.hazelcast.nio.serialization.HazelcastSerializationException;
import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.run.Limits;
import dev.heddle.harness.run.Outcome;
import dev.heddle.harness.run.RunOptions;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Schedule;
import dev.heddle.harness.schedule.Timing;
import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.search.SearchOptions;
import dev.heddle.harness.search.SearchStatistics;
import dev.heddle.harness.search.Tally;
import dev.heddle.harness.search.TimeBudget;
import dev.heddle.harness.search.watchdog.HangGuard;
import dev.heddle.harness.world.error.UncontrolledException;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.result.SearchPlan;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.ConnectException;
import java.net.ServerSocket;
import java.net.Socket;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.LongStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Runs several members in one JVM. Executions are stubs that report a failure at given execution numbers. */
@Tag("long")
@Tag("slow")
class JoinedSearchTest {
    private static final Tally ONE_EXECUTION = new Tally(1, 0, 0, 0, SearchStatistics.NONE, 0);

    private final List<String> notes = new CopyOnWriteArrayList<>();
    private final List<JoinedSearch> members = new ArrayList<>();
    /** Free ports, so that other searches on this machine are not disturbed. */
    private final List<Integer> ports = List.of(freePort(), freePort(), freePort());
    private final ExecutorService threads = Executors.newCachedThreadPool();

    @AfterEach
    void close() {
        members.forEach(JoinedSearch::close);
        threads.shutdown();
    }

    private static int freePort() {
        try (ServerSocket socket = new ServerSocket(0)) {
            return socket.getLocalPort();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private JoinedSearch join() {
        return join("1");
    }

    private JoinedSearch join(String seed) {
        JoinedSearch member = (JoinedSearch) new HazelcastJoining().join(
                ports.stream().map(port -> "localhost:" + port).toList(), "127.0.0.1:" + ports.get(members.size()),
                settings(seed), notes::add);
        members.add(member);
        return member;
    }

    private static SearchPlan settings(String seed) {
        return new SearchPlan(new TreeMap<>(Map.of("--seed", seed)));
    }

    private static SearchOptions options(boolean keepGoing) {
        RunOptions run = RunOptions.on(NetworkKind.FIFO).withLimits(Limits.ofTime(Duration.ofMinutes(1)));
        return new SearchOptions(null, Set.of(), run, null, 50_000, TimeBudget.UNLIMITED, 1, keepGoing);
    }

    private static FailingExecution find(long execution) {
        Violation violation = Violation.of("kind" + execution % 10, List.of(), "");
        return new FailingExecution(execution, new Outcome.Violated(violation),
                new Schedule(Header.of("x", 1, 1), List.of()));
    }

    /** Returns a task that runs a member and returns its failures. The member vanishes at a given execution. */
    private static Callable<SortedSet<Long>> work(
            JoinedSearch member, SearchOptions options, Set<Long> violating, long vanishesAt) {
        return () -> {
            SortedSet<Long> finds = new TreeSet<>();
            ExecutionQueue queue = member.queue(options);
            for (long i = queue.next(); i >= 0; i = queue.next()) {
                if (i >= vanishesAt) {
                    member.hazelcast().getLifecycleService().terminate();
                    return finds;
                }
                queue.count(i, ONE_EXECUTION);
                if (violating.contains(i)) {
                    finds.add(i);
                    queue.found(find(i), !options.keepGoing());
                }
            }
            return finds;
        };
    }

    private List<SortedSet<Long>> results(SearchOptions options, Set<Long> violating, long... vanishing)
            throws Exception {
        List<Future<SortedSet<Long>>> running = new ArrayList<>();
        for (long at : vanishing) {
            running.add(threads.submit(work(join(), options, violating, at)));
        }
        List<SortedSet<Long>> results = new ArrayList<>();
        for (Future<SortedSet<Long>> result : running) {
            results.add(result.get());
        }
        return results;
    }

    @Test
    void executionsOfVanishedMemberAreTakenOver() throws Exception {
        Set<Long> violating = Set.of(2_007L, 2_017L, 9_003L, 49_999L);
        List<SortedSet<Long>> all = results(options(true), violating, 2_000, Long.MAX_VALUE);
        assertTrue(all.get(1).containsAll(Set.of(2_007L, 9_003L, 49_999L)), all.get(1)::toString);
        assertEquals(Optional.empty(), members.get(1).lostExecutions());
        assertEquals(50_000, members.get(1).total(Tally.NONE).executions());
    }

    @Test
    void eachMemberHasTheLowestFind() throws Exception {
        List<SortedSet<Long>> all = results(options(false), Set.of(30_001L, 40_002L), Long.MAX_VALUE, Long.MAX_VALUE);
        assertEquals(30_001L, all.get(0).first());
        assertEquals(30_001L, all.get(1).first());
    }

    @Test
    void findsOfOneShapeAfterDifferentFaultsAreBothShared() throws Exception {
        JoinedSearch member = join();
        ExecutionQueue queue = member.queue(options(true));
        Schedule crash = new Schedule(Header.of("x", 1, 1).withTiming(Timing.SIMULATED),
                List.of(Faults.VOCABULARY.parse("at 1s crash n1")));
        for (long i = queue.next(); i >= 0; i = queue.next()) {
            if (i == 5 || i == 15) {
                queue.found(i == 5 ? find(i) : new FailingExecution(i, find(i).outcome(), crash), false);
            }
        }

        assertEquals(Set.of(5L, 15L), work(member, options(true), Set.of(5L, 15L), Long.MAX_VALUE).call());
    }

    @Test
    void findThatPassesElsewhereIsRejected() throws Exception {
        JoinedSearch finder = join();
        work(finder, options(false), Set.of(5L), Long.MAX_VALUE).call();
        UncontrolledException rejected = assertThrows(
                UncontrolledException.class, work(join(), options(false), Set.of(), Long.MAX_VALUE)::call);
        assertEquals("execution 5 failed in another process, but passes here", rejected.getMessage());
    }

    @Test
    void eachMemberShowsTheCountsOfAll() {
        JoinedSearch one = join();
        JoinedSearch other = join();
        one.queue(options(false));
        other.queue(options(false));
        Tally tally = new Tally(10, 20, 3, 2, SearchStatistics.NONE, 2_000_000_000L);
        assertEquals(1, one.processes(tally).size());
        assertEquals(
                Set.of("127.0.0.1:" + ports.get(0) + "  10 executions, 5/s",
                        "127.0.0.1:" + ports.get(1) + "  10 executions, 5/s"),
                Set.copyOf(other.processes(tally)));
    }

    @Test
    void countsOfAllMembersAreAddedUpWithoutTheRepeatedFailures() throws Exception {
        results(options(true), Set.of(7L, 20_003L, 49_999L), Long.MAX_VALUE, Long.MAX_VALUE);

        assertEquals(50_000, members.get(0).total(Tally.NONE).executions());
        assertEquals(50_000, members.get(1).total(Tally.NONE).executions());
    }

    @Test
    void theUnfinishedBlockOfAKilledMemberIsCountedOnce() {
        JoinedSearch killed = join();
        JoinedSearch survivor = join();
        ExecutionQueue queue = killed.queue(options(false));
        LongStream.generate(queue::next).limit(1_000).forEach(execution -> queue.count(execution, ONE_EXECUTION));
        killed.processes(new Tally(1_000, 0, 0, 0, SearchStatistics.NONE, 0));
        // The survivor reads the state first, because Hazelcast may not have made a backup yet.
        ExecutionQueue remaining = survivor.queue(options(false));
        killed.hazelcast().getLifecycleService().terminate();

        long own = executionsOf(remaining);

        assertTrue(own >= 49_001 && own < 50_000, "only the unfinished block is repeated");
        assertEquals(50_000, survivor.total(new Tally(own, 0, 0, 0, SearchStatistics.NONE, 0)).executions());
    }

    @Test
    void theExecutionThatEndsTheSearchIsCounted() {
        JoinedSearch member = join();
        ExecutionQueue queue = member.queue(options(false));
        long first = queue.next();
        queue.found(find(first), true);
        queue.count(first, ONE_EXECUTION);

        assertEquals(-1, queue.next());
        assertEquals(1, member.total(Tally.NONE).executions());
    }

    @Test
    void aThreadThatReplacesABlockedOneGoesOnAfterItsExecution() {
        ExecutionQueue queue = join().queue(options(false));
        Callable<Long> next = () -> {
            Thread.currentThread().setName("worker");
            return queue.next();
        };

        assertEquals(List.of(0L, 1L), List.of(HangGuard.open(next), HangGuard.open(next)));
    }

    @Test
    void otherSettingsAreRefused() {
        join("1");
        UsageException refused = assertThrows(UsageException.class, () -> join("2"));
        assertTrue(refused.getMessage().contains("--seed is '2' here and '1' in another process"), refused::getMessage);
    }

    /** Simulates a crash of all processes that held the state. */
    @Test
    void lostStateIsReplaced() throws Exception {
        JoinedSearch member = join();
        SearchOptions options = options(true);
        ExecutionQueue queue = member.queue(options);
        long found = queue.next();
        queue.found(find(found), false);
        member.hazelcast().getDistributedObjects().forEach(DistributedObject::destroy);
        for (long i = queue.next(); i >= 0; i = queue.next()) {
            assertTrue(i > 0, "the first execution is not repeated, since its failure is known");
        }
        assertTrue(work(join(), options, Set.of(found), Long.MAX_VALUE).call().contains(found));
    }

    @Test
    void processThatLosesAllOthersGoesOnAlone() throws Exception {
        JoinedSearch member = join();
        ExecutionQueue queue = member.queue(options(false));
        queue.next();
        member.hazelcast().getLifecycleService().terminate();
        long executions = 1;
        while (queue.next() >= 0) {
            executions++;
        }
        assertEquals(50_000, executions);
    }

    /** The foreign member knows everything but the secret, and tries to end the search after one execution. */
    @Test
    void foreignMemberCanNeitherJoinNorWrite() {
        JoinedSearch member = join();
        ExecutionQueue queue = member.queue(options(false));
        Config config = new Config().setClusterName("heddle").setProperty("hazelcast.phone.home.enabled", "false")
                .setProperty("hazelcast.socket.bind.any", "false").setProperty("hazelcast.partition.count", "7")
                .setProperty("hazelcast.max.join.seconds", "3");
        config.getNetworkConfig().setPort(ports.get(1)).getInterfaces().setEnabled(true).addInterface("127.0.0.1");
        config.getNetworkConfig().getJoin().getTcpIpConfig().setEnabled(true).setConnectionTimeoutSeconds(1)
                .addMember("127.0.0.1:" + ports.get(0));
        try {
            HazelcastInstance foreign = Hazelcast.newHazelcastInstance(config);
            foreign.getMap("state " + settings("1").id()).put("state", state(0, 1));
            foreign.shutdown();
        } catch (IllegalStateException notAdmitted) {
            // Hazelcast gives up, or begins a cluster of its own.
        }
        assertEquals(50_000, executionsOf(queue));
        assertEquals(List.of(), notes.stream().filter(note -> note.startsWith("connected")).toList());
    }

    private static String state(long frontier, long bound) {
        return JsonMapper.DEFAULT.write(
                new SharedProgress(new SearchState(frontier, bound, 0, List.of(), new TreeMap<>()), Tally.NONE));
    }

    private static long executionsOf(ExecutionQueue queue) {
        long executions = 0;
        for (long execution = queue.next(); execution >= 0; execution = queue.next()) {
            queue.count(execution, ONE_EXECUTION);
            executions++;
        }
        return executions;
    }

    @Test
    void aSearchGoesOnAfterAllItsProcessesHaveEnded() {
        JoinedSearch first = join();
        ExecutionQueue before = first.queue(options(true));
        long last = 999;
        LongStream.generate(before::next).limit(last + 1).forEach(execution -> before.count(execution, ONE_EXECUTION));
        before.found(find(last), false);
        String checkpoint = first.sharedState();
        first.hazelcast().getLifecycleService().terminate();

        JoinedSearch second = join();
        second.restore(checkpoint);
        ExecutionQueue after = second.queue(options(true));
        List<Long> rest = new ArrayList<>();
        for (long execution = after.next(); execution >= 0; execution = after.next()) {
            rest.add(execution);
            after.count(execution, ONE_EXECUTION);
            if (execution == last) {
                after.found(find(last), false);
            }
        }

        assertTrue(rest.get(0) > 0 && rest.get(0) <= last, "only the unfinished block is repeated");
        assertEquals(LongStream.range(rest.get(0), 50_000).boxed().toList(), rest);
        assertEquals(Optional.empty(), second.lostExecutions());
        assertEquals(50_000, second.total(Tally.NONE).executions());
    }

    @Test
    void aCheckpointWithTheResultsOfEachProcessIsRead() {
        Tally tally = new Tally(24_995, 0, 0, 0, SearchStatistics.NONE, 0);
        String status = JsonMapper.DEFAULT.write("""
                {"address":"127.0.0.1:5701","found":[],"tally":%s,"over":false}
                """.formatted(JsonMapper.DEFAULT.write(tally)));
        JoinedSearch member = join();
        member.restore("""
                {"position":{"state":{"frontier":49990,"bound":50000,"nanos":0,"blocks":[],"failures":{}},
                "finished":{"a":24995,"b":24995}},"statuses":{"a":%s,"b":%s}}
                """.formatted(status, status));

        assertEquals(10, executionsOf(member.queue(options(false))));
        assertEquals(50_000, member.total(Tally.NONE).executions());
    }

    @Test
    void theCheckpointOfAnotherReleaseKeepsItsCountsButCannotPass() {
        String status = "{\"tally\":" + JsonMapper.DEFAULT.write(new Tally(49_990, 0, 0, 0, SearchStatistics.NONE, 0));
        JoinedSearch member = join();
        member.inherit("""
                {"position":{"state":{"frontier":49990,"bound":50000,"nanos":0,"blocks":[],"failures":{}}},
                "statuses":{"all":%s}}
                """.formatted(JsonMapper.DEFAULT.write(status + "}")));

        assertEquals(10, executionsOf(member.queue(options(false))));
        assertEquals(50_000, member.total(Tally.NONE).executions());
        assertEquals(1, member.total(Tally.NONE).statistics().texts(Remark.Topic.OUTDATED).size());
    }

    @Test
    void aCheckpointWithCautiousExecutionsIsRead() {
        String period = """
                "periods":{"0":{"all":{"counted":4,"discarded":1},"ordinary":{"counted":3,"discarded":1},
                "defectFaults":[],"failures":{}}}""";
        String tally = JsonMapper.DEFAULT.write(new Tally(4, 0, 0, 0, SearchStatistics.NONE, 0))
                .replace("\"periods\":{}", period)
                .replaceFirst("\"remarks\":\\{}", """
                        "remarks":[[{"topic":"CAUTIOUS","subject":"","text":""},1]]""");
        JoinedSearch member = join();
        member.restore("""
                {"position":{"state":{"frontier":4,"bound":50000,"nanos":0,"blocks":[],"failures":{}},
                "finished":{"a":4}},"statuses":{"a":%s}}
                """.formatted(JsonMapper.DEFAULT.write("{\"tally\":" + tally + "}")));
        member.queue(options(false));

        SearchStatistics restored = member.total(Tally.NONE).statistics();
        assertEquals(4, restored.history().before(Long.MAX_VALUE).executions());
        assertEquals(List.of(1L), List.copyOf(restored.remarks().values()));
    }

    @Test
    void aStateThatHasNotChangedIsNotParsedAgain() {
        Members shared = new Members(join().hazelcast(), "x", new SharedProgress(SearchState.begin(9), ONE_EXECUTION));
        Tally before = shared.update(progress -> progress).results();

        assertSame(before, shared.update(progress -> progress.with(state -> state.upTo(9))).results());
    }

    @Test
    void theEndOfTheTimeIsWrittenOnce() {
        JoinedSearch member = join();
        SearchOptions unlimited = options(false);
        ExecutionQueue queue = member.queue(new SearchOptions(
                null, Set.of(), unlimited.run(), null, unlimited.executions(), TimeBudget.of(0), 1, false));
        Map<String, String> shared = member.hazelcast().getMap("state " + settings("1").id());
        assertEquals(-1, queue.next());
        String stopped = shared.get("state");

        assertEquals(-1, queue.next());
        assertEquals(stopped, shared.get("state"));
    }

    @Test
    void executionsThatNoProcessHasRunAreLost() {
        JoinedSearch member = join();
        ExecutionQueue queue = member.queue(options(false));
        member.hazelcast().getMap("state " + settings("1").id()).put("state", state(49_999, 50_000));
        assertEquals(1, executionsOf(queue));
        assertTrue(member.lostExecutions().orElseThrow().contains("only 1 execution"));
    }

    @Test
    void listensOnlyOnItsOwnAddress() {
        join();
        assertThrows(ConnectException.class, () -> new Socket("127.0.0.2", ports.get(0)).close());
    }

    @Test
    void objectsAreNotExchanged() {
        JoinedSearch member = join();
        Object object = new java.util.concurrent.atomic.AtomicReference<>("x");
        assertThrows(HazelcastSerializationException.class, () -> member.hazelcast().getMap("m").put("k", object));
    }

    @Test
    void unusableAddressesAreRefused() {
        assertRefused("no-such-host.invalid", "127.0.0.1", "unknown host 'no-such-host.invalid'");
        assertRefused("192.0.2.1", "127.0.0.1", "requires --bind");
        assertRefused("kubernetes", "127.0.0.1", "requires --bind");
        assertRefused("localhost", "127.0.0.1:x", "'x' is not a valid port");
        assertRefused("localhost", "192.0.2.1", "no network interface has the address 192.0.2.1");
        join();
        int taken = ports.get(0);
        assertRefused("localhost:" + taken, "127.0.0.1:" + taken, "port " + taken + " is in use on 127.0.0.1");
    }

    private void assertRefused(String host, String address, String message) {
        UsageException refused = assertThrows(
                UsageException.class, () -> new HazelcastJoining().join(
                        List.of(host), address, settings("1"), notes::add));
        assertTrue(refused.getMessage().contains(message), refused::getMessage);
    }
}
