package dev.heddle.runner.search;

import dev.heddle.harness.search.ExecutionQueue;
import dev.heddle.harness.search.FailingExecution;
import dev.heddle.harness.world.error.UncontrolledBehavior;
import dev.heddle.harness.world.error.UncontrolledException;
import java.util.Collection;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicLong;

/** Reruns executions that failed in other processes. If any passes, the target is reported as nondeterministic. */
public final class RepeatedFailures implements ExecutionQueue {
    private final Queue<Long> executions;
    /** The execution that each thread is running, until it reports a failure. */
    private final Map<Thread, Long> expected = new ConcurrentHashMap<>();
    /** The failure that ends the search. Workers may skip later executions. */
    private final AtomicLong bound = new AtomicLong(Long.MAX_VALUE);

    public RepeatedFailures(Collection<Long> executions) {
        this.executions = new ConcurrentLinkedQueue<>(new LinkedHashSet<>(executions));
    }

    /** @throws UncontrolledException if the thread's last execution failed in another process, but passed here */
    @Override
    public long next() {
        Long passed = expected.remove(Thread.currentThread());
        if (passed != null && passed < bound.get()) {
            String what = "execution " + passed + " failed in another process, but passes here";
            throw new UncontrolledException(new UncontrolledBehavior(
                    what, "make the application deterministic: 'heddle audit' shows what differs",
                    new Throwable(what)));
        }
        Long next = executions.poll();
        if (next == null) {
            return -1;
        }
        expected.put(Thread.currentThread(), next);
        return next;
    }

    @Override
    public void found(FailingExecution failing, boolean last) {
        if (last) {
            bound.accumulateAndGet(failing.execution(), Math::min);
        }
        expected.values().remove(failing.execution());
    }

    @Override
    public void stop() {
        bound.set(0);
        executions.clear();
    }
}
