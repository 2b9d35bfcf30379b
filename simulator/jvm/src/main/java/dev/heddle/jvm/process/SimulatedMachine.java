package dev.heddle.jvm.process;

import dev.heddle.harness.support.random.Mix64;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.NodeClock;
import dev.heddle.harness.world.disk.NodeDisk;
import dev.heddle.harness.world.log.LogLine;
import dev.heddle.jvm.files.SimulatedFileSystem;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

/** The machine that hosts one node in one execution. It outlives the node's processes. */
public final class SimulatedMachine {
    /** The number of processors per machine. */
    public static final int PROCESSORS = 4;

    /** The age of the application's installed files at the start of an execution. */
    private static final long INSTALLED_NANOS = TimeUnit.DAYS.toNanos(1);

    private final SimulatedJvm jvm;
    private final Node node;
    private SimulatedFileSystem files;

    /** The number of times that the node's disk had been replaced when {@link #files} was created. */
    private int diskReplacements;

    /** The files of lost disks. A dying thread may still use their mappings, so their memory is not reused yet. */
    private final List<SimulatedFileSystem> lostFiles = new ArrayList<>();

    /** @param node null for the machine of the background process */
    SimulatedMachine(SimulatedJvm jvm, Node node) {
        this.jvm = jvm;
        this.node = node;
    }

    /** Returns the seed from which machine-specific values are derived. */
    public long seed() {
        // The results of background work outlive the execution, so they must not depend on its seed.
        return node == null ? 0 : Mix64.mix(jvm.world.seed(), node.index());
    }

    /** Returns the wall-clock time, in nanoseconds since 1970-01-01T00:00:00Z. */
    public long wallNanos() {
        return jvm.dateOffsetNanos + clock().wallNanos(jvm.port.nowNanos());
    }

    /** Returns the reading of the clock that measures sleeps and timeouts. */
    public long monotonicNanos() {
        return clock().monotonicNanos(jvm.port.nowNanos());
    }

    private NodeClock clock() {
        return node == null ? NodeClock.EXACT : node.clock();
    }

    public SimulatedFileSystem files() {
        dropFilesOfLostDisk();
        if (files == null) {
            diskReplacements = node == null ? 0 : node.disk().replacements();
            SimulatedFileSystem.Host host = new SimulatedFileSystem.Host(
                    this::disk, this::wallNanos, jvm.port::nowNanos, Unsimulated::run);
            files = new SimulatedFileSystem(host, seed(), World.EPOCH_NANOS + jvm.dateOffsetNanos - INSTALLED_NANOS);
        }
        return files;
    }

    private void dropFilesOfLostDisk() {
        if (files != null && node != null && node.disk().replacements() != diskReplacements) {
            lostFiles.add(files);
            files = null;
        }
    }

    /** Returns the node's disk for the node's own code, and a disk without faults for observers and containers. */
    private NodeDisk disk() {
        boolean isMachineOfNode = node != null && jvm.machine(node) == this;
        return isMachineOfNode && SimulatedThread.current() != null ? node.disk() : new NodeDisk();
    }

    /** Called when the node has crashed. */
    void crashed() {
        dropFilesOfLostDisk();
        if (files == null) {
            return;
        }
        if (node.hasLostPower()) {
            List<String> losses = node.losesAllUnsynced() ? files.loseAllUnsynced() : files.losePower(node.crashSeed());
            losses.forEach(line -> jvm.port.log().addFrom(node.name(), LogLine.DISK, line));
        } else {
            files.unmapAll();
        }
    }

    /** Clears the state of the previous execution. */
    void reset() {
        if (files != null) {
            files.discard();
        }
        files = null;
        lostFiles.forEach(SimulatedFileSystem::discard);
        lostFiles.clear();
    }
}
