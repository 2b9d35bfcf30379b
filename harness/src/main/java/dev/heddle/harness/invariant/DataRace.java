package dev.heddle.harness.invariant;

import dev.heddle.harness.support.library.ProjectSettings;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Two conflicting accesses that could both have been the next operation of their process.
 *
 * @param harmful true for an object that is not thread-safe and for actor state; false if a correct program
 *     might have the race
 * @param sides the accesses; there is only one if that thread must not access the memory at all
 */
public record DataRace(String node, Memory memory, boolean harmful, List<Side> sides) {
    /** The id of the invariant that a data race violates. */
    public static final String INVARIANT = "no-data-race";

    private static final int MAX_FRAMES = 6;

    /**
     * The memory involved in a race.
     *
     * @param words a noun phrase, such as {@code a HashMap (created at Cart.java:12)}
     * @param name a field such as {@code Cart.count}, or the line that created an object; empty if neither is known
     */
    public record Memory(String words, String name) {}

    /**
     * One access in a race.
     *
     * @param thread the actor or thread
     * @param action a description of the access, such as {@code calls put}
     * @param context the kind of code that was running
     * @param stack the application frames, innermost first
     */
    public record Side(String thread, String action, Context context, List<StackTraceElement> stack) {
        /** The kinds of code that a thread runs. */
        public enum Context {
            HANDLER,
            TASK,
            OTHER
        }

        public boolean inActor() {
            return context == Context.HANDLER;
        }

        String location() {
            return stack.isEmpty() ? "?" : stack.get(0).getFileName() + ":" + stack.get(0).getLineNumber();
        }
    }

    /** The failure of a test during which a race occurred. */
    public static final class DataRaceError extends AssertionError {
        private static final long serialVersionUID = 1L;

        private final transient DataRace race;

        public DataRaceError(DataRace race) {
            super(race.description());
            this.race = race;
        }

        public DataRace race() {
            return race;
        }
    }

    /** Returns the source locations of the accesses, in a form that does not depend on which of them came first. */
    public String locations() {
        return sides.stream().map(Side::location).sorted().distinct().collect(Collectors.joining("+"));
    }

    /** Returns the name that a user specifies to accept races on this memory. */
    public String id() {
        return (memory.name.isEmpty() ? locations() : memory.name).replaceAll("[,\\s]", "_");
    }

    /** Returns a one-line description of the race. */
    public String description() {
        return "data race on " + memory.words + ": " + sides.stream()
                .map(side -> words(side) + " at " + side.location())
                .collect(Collectors.joining(", while "));
    }

    private String words(Side side) {
        String access = side.thread + " " + side.action;
        if (side.context != Side.Context.TASK) {
            return access;
        }
        Side first = sides.get(0);
        boolean repeated = side != first && side.thread.equals(first.thread) && side.context == first.context;
        return (repeated ? "another task of " : "a task of ") + access;
    }

    /** Returns the lines of all stacks, followed by instructions for accepting the race. */
    public List<String> details() {
        List<String> lines = new ArrayList<>();
        for (Side side : sides) {
            lines.add(words(side));
            side.stack.stream().limit(MAX_FRAMES).forEach(frame -> lines.add("  at " + frame.getClassName() + "."
                    + frame.getMethodName() + "(" + frame.getFileName() + ":" + frame.getLineNumber() + ")"));
        }
        lines.add("if this race is harmless, add acceptRaces=" + id() + " to " + ProjectSettings.RESOURCE);
        return lines;
    }

    /** Returns the race as a question. All races on the same memory are one question. */
    public Violation question() {
        return new Violation(INVARIANT, List.of(node), "on " + id(),
                new Violation.Description(description(), String.join("\n", details()), Evidence.NONE));
    }

    /** Returns the race as an entry in the list of accepted races. */
    public Remark remark() {
        return new Remark(Remark.Topic.RACE, memory.words + " at " + locations().replace("+", " and "));
    }
}
