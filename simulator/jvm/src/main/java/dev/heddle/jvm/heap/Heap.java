package dev.heddle.jvm.heap;

import dev.heddle.harness.schedule.Event;
import dev.heddle.harness.world.log.HeapInspector;
import dev.heddle.jvm.rewriting.JdkRewriter;
import dev.heddle.jvm.stack.Frames;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.jvm.thread.AbstractProcess;
import dev.heddle.jvm.thread.Unsimulated;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;

/** The objects of all processes in a simulated JVM. */
public final class Heap implements HeapInspector {
    private static final int MAX_EXCEPTIONS = 3;
    /** The most accesses in a step for which the stack is examined. */
    private static final int MAX_STACKS = 1_000;
    /** The number of calling methods that are named for an access. */
    private static final int MAX_CALLERS = 3;

    private final Function<String, Optional<AbstractProcess>> processes;
    private final List<InspectedActor> actors = new ArrayList<>();
    private final List<Access> accesses = new ArrayList<>();
    private final List<Throwable> exceptions = new ArrayList<>();
    private Set<String> watched = Set.of();
    private boolean isInspected;
    private int stacks;

    /** @param stack holds the stack, which is decoded only for the last access of its kind in a step */
    private record Access(String field, boolean writes, String party, Throwable stack) {
        boolean isLike(Access other) {
            return field.equals(other.field) && writes == other.writes && party.equals(other.party);
        }

        FieldUse decoded() {
            String name = field.substring(field.lastIndexOf('.') + 1);
            // The line of a Scala accessor only declares the field.
            Predicate<String> isAccessor = method -> method.equals(name) || method.equals(name + "_$eq");
            StackTraceElement[] frames = stack.getStackTrace();
            String location = Frames.innermostLocation(frames, isAccessor);
            return new FieldUse(field, writes, party,
                    location + Frames.callersOfInnermost(frames, isAccessor, MAX_CALLERS));
        }
    }

    /** @param processes returns the running process of the node with a given name */
    public Heap(Function<String, Optional<AbstractProcess>> processes) {
        this.processes = processes;
    }

    @Override
    public void begin(Collection<String> watchedFields) {
        isInspected = true;
        watched = Set.copyOf(watchedFields);
        if (!watched.isEmpty()) {
            Unsimulated.run(() -> JdkRewriter.markFields(watchedFields));
        }
    }

    /** Forgets the last execution. */
    public void reset() {
        isInspected = false;
        watched = Set.of();
        actors.clear();
        accesses.clear();
        exceptions.clear();
    }

    /** Returns true if an explanation reads this execution's objects, so that an adapter must add its actors. */
    public boolean isInspected() {
        return isInspected;
    }

    public void add(InspectedActor actor) {
        actors.add(actor);
    }

    @Override
    public List<String> actors() {
        return Unsimulated.call(
                () -> actors.stream().filter(actor -> !actor.state().isEmpty()).map(InspectedActor::name).toList());
    }

    @Override
    public List<Value> valuesOf(String party, Optional<Set<String>> route) {
        Optional<AbstractProcess> process = processes.apply(Event.nodeOf(party));
        return process.isEmpty() ? List.of() : Unsimulated.call(() -> {
            HeapWalk walk = new HeapWalk(actors, process.get()::isApplication, route);
            List<InspectedActor> named = actors.stream().filter(actor -> actor.name().equals(party)).toList();
            named.forEach(actor -> actor.state().forEach(object -> walk.addRoot("its behavior", object)));
            if (named.isEmpty() && party.equals(Event.nodeOf(party))) {
                addRoots(process.get(), walk);
            }
            return walk.values();
        });
    }

    private static void addRoots(AbstractProcess process, HeapWalk walk) {
        StaticState.forEachField(process, (variable, value) -> {
            if (process.isApplication(variable.owner().getName())) {
                walk.addStaticField(variable.owner(), variable.name(), value);
            }
        });
        process.threads().liveThreads().forEach(walk::addThread);
    }

    /** Records the calling thread's access to a field, if that is watched. */
    public void use(String field, boolean writes, String party) {
        if (watched.isEmpty()) {
            return;
        }
        Unsimulated.run(() -> {
            if (watched.contains(field) && stacks < MAX_STACKS) {
                stacks++;
                Access access = new Access(field, writes, party, new Throwable());
                accesses.removeIf(access::isLike);
                accesses.add(access);
            }
        });
    }

    /** Records that the running code has created an exception, if any field is watched. */
    public void created(Throwable exception) {
        if (!watched.isEmpty()) {
            exceptions.add(exception);
            if (exceptions.size() > MAX_EXCEPTIONS) {
                exceptions.remove(0);
            }
        }
    }

    @Override
    public Activity take() {
        Activity activity = Unsimulated.call(() -> new Activity(accesses.stream().map(Access::decoded).toList(),
                exceptions.stream().map(Heap::describe).distinct().toList()));
        accesses.clear();
        exceptions.clear();
        stacks = 0;
        return activity;
    }

    private static String describe(Throwable exception) {
        String location = Frames.innermostLocation(exception.getStackTrace(), method -> false);
        return HeapWalk.describe(exception) + (location.isEmpty() ? "" : " at " + location);
    }
}
