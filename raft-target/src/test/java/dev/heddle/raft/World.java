package dev.heddle.raft;

import dev.heddle.raft.config.RaftFeatures;
import dev.heddle.raft.config.RaftFeatures.Lease;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;

/**
 * The configuration of a simulation: its cluster, faults and workload.
 *
 * @param servers the names of all servers
 * @param members the initial members
 * @param unordered true if messages may be reordered, duplicated or dropped
 * @param crashes true if servers may crash, lose unsynced records and recover
 * @param cuts true if links may be cut and healed
 * @param administration true if clients request membership changes and leadership transfers
 * @param reads true if clients send reads
 * @param retries true if clients use sessions and retry commands
 * @param clockSkewPercent the maximum deviation of a clock's rate, in either direction
 * @param stepMicros the upper bound on the time between two steps
 */
record World(List<String> servers, List<String> members, RaftFeatures features, boolean unordered, boolean crashes,
        boolean cuts, boolean administration, boolean reads, boolean retries, int clockSkewPercent, int stepMicros) {

    private static final int[] SIZES = {3, 4, 5, 7};
    private static final int MAX_SKEW_PERCENT = 10;
    private static final Duration MAX_DRIFT = Duration.ofMillis(30);

    /** Four servers that run the algorithm of Figure 2 over FIFO links, without faults. */
    static final World FIFO = figure2(false, false);
    /** Like {@link #FIFO}, with crashes. */
    static final World FIFO_CRASHES = figure2(false, true);
    /** Like {@link #FIFO_CRASHES}, on a network that reorders, duplicates and drops messages. */
    static final World UDP_CRASHES = figure2(true, true);

    private static World figure2(boolean unordered, boolean crashes) {
        return new World(Server.FOUR, Server.FOUR, RaftFeatures.figure2(), unordered, crashes,
                false, false, false, false, 0, 0);
    }

    /** Returns a world with a random cluster size, features, faults and workload. */
    static World drawn(Random random) {
        List<String> servers = IntStream.rangeClosed(1, SIZES[random.nextInt(SIZES.length)])
                .mapToObj(i -> "n" + i).toList();
        boolean administration = random.nextInt(2) == 0;
        int members = administration ? 1 + random.nextInt(servers.size()) : servers.size();
        RaftFeatures features = RaftFeatures.figure2()
                .withPreVote(random.nextInt(3) == 0)
                .withCheckQuorum(random.nextInt(3) == 0)
                .withFastBackup(random.nextBoolean())
                .withLease(random.nextInt(3) == 0 ? Lease.allowing(MAX_DRIFT) : Lease.OFF)
                .withCompactEvery(random.nextBoolean() ? 1 + random.nextInt(8) : 0)
                .withSnapshotChunk(4 + random.nextInt(200));
        return new World(servers, servers.subList(0, members), features, random.nextBoolean(),
                random.nextBoolean(), random.nextBoolean(), administration, random.nextBoolean(), random.nextBoolean(),
                random.nextInt(MAX_SKEW_PERCENT + 1), 1 << random.nextInt(16));
    }
}
