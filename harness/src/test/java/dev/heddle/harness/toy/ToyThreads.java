package dev.heddle.harness.toy;

import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Node;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.disk.ProcessEnded;
import dev.heddle.harness.world.thread.Granularity;
import dev.heddle.harness.world.thread.Site;
import dev.heddle.harness.world.thread.Waiter;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

/** Lets the code of toy nodes sleep and be preempted, in the way of the simulated JVM. */
public final class ToyThreads {
    private final World world;
    private final List<Suspended> suspended = new ArrayList<>();
    private int preempted;

    private record Suspended(Thread thread, Endpoint owner, Pending handled) implements Waiter {}

    public ToyThreads(World world) {
        this.world = world;
    }

    /** Suspends the running code until its timer {@code wake-up} fires. */
    public void sleep(long nanos) {
        Endpoint owner = world.port().running();
        suspend(resume -> world.port().arm(new ToyTimer(owner, world.nowNanos() + nanos, "wake-up", resume)));
    }

    /** Marks an operation on shared memory, before which the running code may be preempted. */
    public void reach(String place) {
        Endpoint owner = world.port().running();
        if (world.preemptions().arePossible()
                && world.preemptions().reach(new Preemptions.Reached(owner,
                        new Site(place, "", true, Granularity.MEMORY), null, Preemptions.Sharing.SHARED), () -> true)) {
            preempted++;
            try {
                suspend(resume -> world.preemptions().suspend(owner, place, resume));
            } finally {
                preempted--;
            }
        }
    }

    /** Returns true while some code is preempted. */
    public boolean isPreempted() {
        return preempted > 0;
    }

    /** Ends the suspended code of a node that is down. */
    public void abandon(Node node) {
        for (Suspended code : List.copyOf(suspended)) {
            if (code.owner().node() == node) {
                suspended.remove(code);
                world.threads().visit(code);
            }
        }
    }

    /** @param planResumption receives the action that resumes the code */
    private void suspend(Consumer<Runnable> planResumption) {
        Suspended code = new Suspended(Thread.currentThread(), world.port().running(), world.port().handled());
        suspended.add(code);
        planResumption.accept(() -> {
            suspended.remove(code);
            world.port().continues(code.owner(), code.handled());
            world.threads().resume(code);
        });
        world.threads().suspend(code);
        if (!code.owner().node().up()) {
            throw new ProcessEnded();
        }
    }
}
