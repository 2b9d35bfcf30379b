package dev.heddle.extensions.trials.plan.sweep;

import dev.heddle.extensions.trials.plan.sweep.SweepContext.Span;
import dev.heddle.harness.invariant.ClientEvent;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.call.CallSite;
import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.Timer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.LongStream;
import java.util.stream.Stream;

/** The calls, timers and replies of one phase, and the rule that tells from them when the system is quiet. */
final class Observations {
    /** @param kind the timer's owner without numbers, and the order of magnitude of its delay */
    record SetTimer(Timer timer, String kind) {}

    final List<Sighting> calls = new ArrayList<>();
    final List<Sighting> open = new ArrayList<>();
    final List<SetTimer> timers = new ArrayList<>();
    int requests;
    int openRequests;
    /** True if a client has got an error. */
    boolean sawError;
    long firstRequestNanos;
    long lastRequestNanos;
    long endNanos;

    /** The time of the last call from a site that had not called before, or of the last slow reply. */
    long lastNewsNanos;

    private final SweepContext context;
    final Baseline baseline;
    private final Map<CallSite, Long> lastCallNanos = new HashMap<>();
    private final Set<Integer> unanswered = new HashSet<>();
    private int createdRead;
    private int clientEventsRead;
    private long activeNanos;
    private long nextStepNanos;

    Observations(SweepContext context, Baseline baseline) {
        this.context = context;
        this.baseline = baseline;
        createdRead = context.world().history().size();
        clientEventsRead = context.world().clients().size();
        lastRequestNanos = context.world().nowNanos();
        firstRequestNanos = lastRequestNanos;
    }

    void begin(long nanos) {
        lastNewsNanos = nanos;
        firstRequestNanos = nanos;
        lastRequestNanos = nanos;
        activeUntil(nanos);
    }

    void add(Sighting seen) {
        calls.add(seen);
        open.add(seen);
        if (lastCallNanos.put(seen.site(), seen.nanos()) == null) {
            lastNewsNanos = seen.nanos();
        }
        if (!baseline.polls.contains(seen.site())) {
            activeUntil(seen.nanos());
        }
    }

    void requested(long nanos) {
        if (requests == 0) {
            firstRequestNanos = nanos;
        }
        requests++;
        lastRequestNanos = nanos;
        activeUntil(nanos);
    }

    /** Records that the system has work to do until the given time, which may be in the future. */
    void activeUntil(long nanos) {
        activeNanos = Math.max(activeNanos, nanos);
    }

    /** Reads the timers and the client events of the last step. */
    void update(World world) {
        endNanos = world.nowNanos();
        nextStepNanos = world.time().nextNanos();
        removeClosedCalls();
        for (List<Pending> created = world.history().created(); createdRead < created.size(); createdRead++) {
            if (created.get(createdRead) instanceof Timer timer && timer.isOfApplication() && !timer.isPeriodic()
                    && !timer.owner().isInBlackBox()) {
                add(timer, timer.deadlineNanos() - world.nowNanos());
            }
        }
        for (; clientEventsRead < world.clients().size(); clientEventsRead++) {
            ClientEvent event = world.clients().get(clientEventsRead);
            if (event instanceof ClientEvent.Replied reply) {
                unanswered.remove(event.operation());
                sawError |= reply.error();
            } else {
                unanswered.add(event.operation());
            }
            openRequests = unanswered.size();
        }
    }

    private void removeClosedCalls() {
        for (Iterator<Sighting> unchecked = open.iterator(); unchecked.hasNext();) {
            Sighting seen = unchecked.next();
            if (!seen.call().isOpen()) {
                unchecked.remove();
                noteEndOf(seen);
            }
        }
    }

    /** Treats a slow reply like a new call, because the work that has waited for it begins only now. */
    private void noteEndOf(Sighting seen) {
        if (endNanos - seen.nanos() <= context.nanos(Span.GAP)) {
            return;
        }
        lastNewsNanos = endNanos;
        if (!baseline.polls.contains(seen.site())) {
            activeUntil(endNanos);
        }
    }

    private void add(Timer timer, long delayNanos) {
        // A shorter timer fires before the system can seem quiet.
        if (delayNanos > context.nanos(Span.CALM) && delayNanos <= context.nanos(Span.BACKOFF)) {
            timers.add(new SetTimer(timer, ownerOf(timer.owner()) + " " + Long.highestOneBit(delayNanos)));
        }
    }

    /** Returns the time from which the system is quiet if nothing else happens, unless it {@link #awaitsMore}. */
    long quietNanos() {
        long quietNanos = activeNanos + Math.max(context.nanos(Span.CALM), baseline.longestGapNanos)
                + context.nanos(Span.GAP);
        return lacksReply() ? Math.max(quietNanos, lastRequestNanos + context.nanos(Span.OUTAGE))
                : quietNanos;
    }

    /** Returns the time from which the system has been idle for the given span. */
    long idleNanos(Span span) {
        return activeNanos + context.nanos(span);
    }

    /** Returns true if a client lacks a reply that it would get without faults. */
    boolean lacksReply() {
        return openRequests > 0 && baseline.repliesToRequests;
    }

    /** Takes over the timers for which an earlier phase has not waited. */
    void inheritTimers(Observations earlier) {
        earlier.timers.stream().filter(set -> set.timer.armed()).forEach(timers::add);
    }

    /** Returns the due times of the timers that may start a retry. */
    LongStream retryNanos(long limitNanos) {
        // A background thread of a library has long timers for its own purposes.
        return timers.stream().filter(set -> set.timer.armed() && !baseline.routineTimers.contains(set.kind))
                .filter(set -> set.timer.deadlineNanos() < limitNanos
                        || !baseline.backgroundOwners.contains(ownerOf(set.timer.owner())))
                .mapToLong(set -> set.timer.deadlineNanos());
    }

    /** Returns the name of an actor or a thread, without numbers. */
    static String ownerOf(Endpoint endpoint) {
        return CallPurpose.withoutIds(endpoint.name().replaceAll("-\\d+\\b", ""));
    }

    /** Returns the calls that have been open for longer than an ordinary reply takes. */
    Stream<CallSite> overdueCalls() {
        long sentNanos = nextStepNanos - context.nanos(Span.GAP);
        return open.stream().filter(seen -> seen.nanos() < sentNanos).map(Sighting::site);
    }

    boolean awaitsReply() {
        return !overdueCalls().allMatch(baseline.unanswered::contains);
    }

    /** Returns true if a call awaits its reply, or a poll has not resumed. */
    boolean awaitsMore() {
        return awaitsReply()
                || baseline.frequentPolls.stream().anyMatch(poll -> lastCallNanos.getOrDefault(poll, 0L) < activeNanos);
    }
}
