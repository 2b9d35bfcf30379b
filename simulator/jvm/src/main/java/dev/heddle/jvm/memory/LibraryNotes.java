package dev.heddle.jvm.memory;

import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import dev.heddle.harness.world.thread.Site;
import dev.heddle.jvm.race.AccessNotes;
import dev.heddle.jvm.rewriting.Handlers;
import dev.heddle.jvm.thread.SimulatedThread;
import dev.heddle.jvm.thread.ThreadRuntime;
import dev.heddle.jvm.thread.WaitNotes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.locks.Lock;

/**
 * The notes about a race within a library. A library has far too many operations to show, so these notes name only
 * those that get between the operations of a preempted thread.
 */
final class LibraryNotes {
    /** The number of operations before a preemption whose results the thread may still rely on. */
    private static final int RECENT_OPERATIONS = 8;

    /** The number of conflicts in a step whose stacks are examined. */
    private static final int MAX_CONFLICTS = 50;

    private final ThreadRuntime runtime;
    private final AccessNotes accessNotes;

    /** The last operations of each actor or thread, by name, the latest first. */
    private final Map<String, Deque<Operation>> recent = new HashMap<>();

    /** The methods in which the current step has had a conflict, with repeats. */
    private final List<String> conflicts = new ArrayList<>();
    private long step;

    /** @param target null for a static field */
    private record Operation(Object target, Site site) {
        boolean conflictsWith(Operation other) {
            return target == other.target && site.variable().equals(other.site.variable())
                    && (site.writes() || other.site.writes());
        }

        boolean isLocking() {
            return site.variable().equals(Handlers.MONITOR) || target instanceof Lock;
        }

        /** Returns the words for what is accessed. A field is written as {@code com/example/Pool.size}. */
        Clause subject(AccessNotes names) {
            String variable = site.variable();
            if (variable.contains("/") && variable.contains(".")) {
                return Clause.of("the field %s", variable.substring(variable.lastIndexOf('.') + 1));
            }
            String type = target == null ? variable : target.getClass().getName();
            String simpleType = type.replaceAll(".*[./]|\\$(\\$|\\d).*", "");
            if (variable.equals(Handlers.MONITOR)) {
                return Clause.of("the monitor of the %s", simpleType);
            }
            if (target == null) {
                return Clause.of("the %s", simpleType);
            }
            return Clause.of("the %s", names.nameOf(target, Depth.source(site.location())).orElse(simpleType));
        }

        String verb(String reading, String writing, String locking) {
            if (isLocking()) {
                return locking;
            }
            return site.writes() ? writing : reading;
        }
    }

    LibraryNotes(ThreadRuntime runtime, AccessNotes accessNotes) {
        this.runtime = runtime;
        this.accessNotes = accessNotes;
    }

    /** Releases the libraries' objects. */
    void clear() {
        recent.clear();
    }

    /** Records the operation that a thread is about to perform, unless it is preempted first. */
    void reach(SimulatedThread thread, Object target, Site site) {
        Deque<Operation> operations = recent.computeIfAbsent(thread.owner().name(), first -> new ArrayDeque<>());
        operations.addFirst(new Operation(target, site));
        if (operations.size() > RECENT_OPERATIONS) {
            operations.removeLast();
        }
    }

    /** Notes where the calling thread is preempted. */
    void preempt(SimulatedThread thread) {
        thread.process().frames().inLibrary(new Throwable().getStackTrace()).ifPresent(methods -> notes()
                .add(Note.Kind.LINE, Clause.value(methods), Note.LIBRARY_STACK, Note.Site.NONE));
    }

    /** Notes the operation that the calling thread performs now, if it conflicts with a preempted thread. */
    void perform(SimulatedThread thread, Object target, Site site) {
        if (step != runtime.world().history().steps()) {
            step = runtime.world().history().steps();
            conflicts.clear();
        }
        Operation operation = new Operation(target, site);
        for (SimulatedThread other : runtime.suspended()) {
            boolean isRival = other.isPreempted() && other.process() == thread.process()
                    && other.owner() != thread.owner();
            if (isRival && conflicts.size() < MAX_CONFLICTS) {
                useBy(other, operation).ifPresent(use -> noteConflict(thread, operation, use));
            }
        }
    }

    /** Describes how a preempted thread uses the target of an operation, if the two conflict. */
    private Optional<Clause> useBy(SimulatedThread other, Operation operation) {
        Deque<Operation> earlier = recent.getOrDefault(other.owner().name(), new ArrayDeque<>());
        Optional<Operation> conflicting = earlier.stream().filter(operation::conflictsWith).findFirst();
        if (conflicting.isEmpty()) {
            return Optional.empty();
        }
        Operation use = conflicting.get();
        Clause name = WaitNotes.nameOf(other);
        if (use == earlier.getFirst() && other.isAtInnerPoint()) {
            return Optional.of(Clause.of("%s is about to " + use.verb("read", "change", "use"), name));
        }
        if (use.isLocking() && !conflicts.isEmpty()) {
            // One use of a released lock shows that the threads have met. The data behind it says more.
            return Optional.empty();
        }
        return Optional.of(Clause.of("%s has " + use.verb("read", "changed", "used") + " at %s", name,
                Depth.source(use.site.location())));
    }

    private void noteConflict(SimulatedThread thread, Operation operation, Clause use) {
        thread.process().frames().inLibrary(new Throwable().getStackTrace()).ifPresent(methods -> {
            // A method that locks also unlocks, a few lines later.
            String method = operation.site.variable() + methods.replaceAll(":\\d+", "");
            if (!conflicts.contains(method)) {
                String template = operation.verb("reads", "changes", "uses") + " %s that %s (in %s)";
                Clause subject = operation.subject(accessNotes);
                Clause clause = Clause.of(Clause.Type.CONFLICT, template, subject, use, methods);
                notes().add(Note.Kind.ACTION, clause, "", thread.process().frames().site());
            }
            conflicts.add(method);
        });
    }

    private StepNotes notes() {
        return runtime.world().port().log().notes();
    }
}
