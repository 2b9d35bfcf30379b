package dev.heddle.extensions.trials.script;

import dev.heddle.harness.inject.fault.CallFault;
import dev.heddle.harness.schedule.event.CallId;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** The part of a {@link Script} whose outcome is compared with that of serial runs without faults. */
public sealed interface Perturbation {
    /** The perturbation of a plain serial run. */
    Perturbation NONE = new InOrder(List.of());

    /** Returns the requests in the order in which they are sent. */
    List<ListedSend> sends();

    /**
     * A request among others that are sent with the same variables.
     *
     * @param copy 1 for the second of two equal requests, otherwise 0
     * @param valueSet the number of its unique values. Equal requests with the same number are duplicates.
     * @param captured false if later requests must not use its reply, as if that had been lost
     */
    record Slot(ListedSend send, int copy, int valueSet, boolean captured) {
        public static Slot of(ListedSend send) {
            return new Slot(send, 0, 0, true);
        }

        /** Returns the slots of two requests. */
        public static List<Slot> ofPair(ListedSend first, ListedSend second, boolean sameValues) {
            int copy = first.command().equals(second.command()) ? 1 : 0;
            return List.of(of(first), new Slot(second, copy, sameValues ? 0 : copy, true));
        }

        public Slot withCapture(boolean isCaptured) {
            return new Slot(send, copy, valueSet, isCaptured);
        }
    }

    /**
     * Requests one after another. Schedules can express only the forms of {@link Slot#ofPair}, without options.
     *
     * @param gap the time from a reply to the next request, in place of the script's pace. Messages and calls that are
     *     under way still finish first.
     */
    record InOrder(List<Slot> slots, Optional<Duration> gap, Numbering numbering) implements Perturbation {
        /** The sources of numbers that skip some values first, as they do after a rollback. */
        public enum Numbering {
            UNCHANGED,
            /** The databases' sequences are advanced. */
            SEQUENCES_ADVANCED,
            /** The requests are sent once before, and their rows are undone. This advances counters in memory. */
            COUNTERS_ADVANCED
        }

        public InOrder(List<Slot> slots) {
            this(slots, Optional.empty(), Numbering.UNCHANGED);
        }

        public InOrder withGap(Duration time) {
            return new InOrder(slots, Optional.of(time), numbering);
        }

        public InOrder with(Numbering other) {
            return new InOrder(slots, gap, other);
        }

        @Override
        public List<ListedSend> sends() {
            return slots.stream().map(Slot::send).toList();
        }
    }

    /**
     * Two requests that overlap.
     *
     * @param hold the point at which the first waits for the second; empty if both are sent at once
     * @param sameValues true if the second is an exact duplicate of the first, even in its unique values
     */
    record Overlap(ListedSend first, Optional<HoldPoint> hold, ListedSend second, boolean sameValues)
            implements
            Perturbation {
        @Override
        public List<ListedSend> sends() {
            return List.of(first, second);
        }

        public List<Slot> slots() {
            return Slot.ofPair(first, second, sameValues);
        }

        public Overlap holding(Optional<HoldPoint> other) {
            return new Overlap(first, other, second, sameValues);
        }
    }

    /** An overlap whose hold lasts a little longer. It shows which numbers are durations, and has no schedule. */
    record ProlongedOverlap(Overlap overlap) implements Perturbation {
        @Override
        public List<ListedSend> sends() {
            return overlap.sends();
        }
    }

    /**
     * A request with a fault at one of its calls.
     *
     * @param move the name of the injection that causes the fault
     */
    record FailedCall(ListedSend send, CallFault fault, String move, CallId call) implements Perturbation {
        @Override
        public List<ListedSend> sends() {
            return List.of(send);
        }
    }

    /**
     * A request with a fault, which is sent once more when the system has had its time to heal. It shows whether the
     * damage lasts, and has no schedule.
     *
     * @param sameValues true for a retry, and false for a request with new unique values
     */
    record ResentAfter(FailedCall failed, boolean sameValues) implements Perturbation {

        @Override
        public List<ListedSend> sends() {
            return List.of(failed.send, failed.send);
        }

        public List<Slot> slots() {
            return Slot.ofPair(failed.send, failed.send, sameValues);
        }
    }

    /**
     * A request that should change nothing: a GET, a PUT that has just been sent, or any request that is refused. If
     * the setup has the same request, this one has the same unique values.
     */
    record Repetition(ListedSend send) implements Perturbation {
        @Override
        public List<ListedSend> sends() {
            return List.of(send);
        }
    }

    /**
     * A crash of all the application's nodes just after a request's reply, and their restart.
     *
     * @param send empty in the reference that shows what a restart changes by itself
     * @param later the requests that follow the recovery
     */
    record Restart(Optional<ListedSend> send, Stop stop, List<ListedSend> later) implements Perturbation {
        /** The way in which the nodes stop. */
        public enum Stop {
            KILL,
            POWER_LOSS,
            /** The nodes are killed, and the sequences skip some values. This shows which fields they fill. */
            KILL_AND_SKIP,
            /** The nodes keep running, and the same time passes. This is the reference. */
            NONE
        }

        @Override
        public List<ListedSend> sends() {
            return Stream.concat(send.stream(), later.stream()).toList();
        }
    }
}
