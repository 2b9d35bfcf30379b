package dev.heddle.extensions.trials.script;

import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.schedule.Event;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * A schedule that lists requests instead of times. Each request is sent once the one before it has settled, so a script
 * stays valid if the service changes. It has no expected outcome: each replay runs the serial orders again.
 *
 * @param setup the requests that lead to the state in which the perturbation happens
 */
public record Script(List<ListedSend> setup, Perturbation perturbation, Waits waits, ServiceTraits traits) {

    /**
     * The facts about the service that its serial runs have shown.
     *
     * @param stateless true if it keeps nothing in memory, so that restoring its rows is as good as a new start
     * @param unread the names of the reads that cannot be used to observe an outcome, because they write, or are
     *     answered from memory that no reset clears
     * @param probes the requests other than GETs whose replies show the state, such as the queries of an actor. They
     *     may also change it, so they are sent only once, after the last observation.
     * @param restartsAtEnd true if the reads are repeated after a restart, because nothing else shows what is in files
     */
    public record ServiceTraits(
            boolean stateless, List<String> unread, List<ListedSend> probes, boolean restartsAtEnd) {
        public static final ServiceTraits UNKNOWN = new ServiceTraits(false, List.of(), List.of(), false);

        /** Returns the traits that lack one probe, or the restart. */
        List<ServiceTraits> reductions() {
            List<ServiceTraits> smaller = new ArrayList<>();
            if (restartsAtEnd) {
                smaller.add(new ServiceTraits(stateless, unread, probes, false));
            }
            withoutOne(probes)
                    .forEach(fewer -> smaller.add(new ServiceTraits(stateless, unread, fewer, restartsAtEnd)));
            return smaller;
        }
    }

    /**
     * The way in which a repeated reference differs from the first run.
     *
     * @param shiftSeconds the time after the setup. It changes the clock, and the random numbers of the application.
     * @param seed 0 for the execution's own seed. Another one also changes the setup, and a database's random numbers.
     */
    public record Variation(int shiftSeconds, int seed) {
        public static final Variation NONE = new Variation(0, 0);
        public static final Variation SHIFTED = new Variation(Waits.SHIFT_SECONDS, 0);
    }

    /**
     * The times for which a script waits, in seconds.
     *
     * @param start the time before the first request, in addition to the startup
     * @param pace the time after each reply
     * @param healing the time for which a difference may go away again
     */
    public record Waits(int start, int pace, Variation variation, int healing) {
        public static final Waits SHORTEST = new Waits(0, 1, Variation.NONE, 0);

        /** The delay of a repeated serial run. It changes the seconds and the minutes of every time. */
        public static final int SHIFT_SECONDS = 61;

        public Waits with(Variation other) {
            return new Waits(start, pace, other, healing);
        }

        public Waits withStart(int seconds) {
            return new Waits(seconds, pace, variation, healing);
        }

        public Waits withPace(int seconds) {
            return new Waits(start, seconds, variation, healing);
        }

        public Waits withHealing(int seconds) {
            return new Waits(start, pace, variation, seconds);
        }
    }

    public Script {
        setup = List.copyOf(setup);
    }

    /** Returns a plain serial run. */
    public static Script serial(List<ListedSend> sends, Waits waits) {
        return new Script(sends, Perturbation.NONE, waits, ServiceTraits.UNKNOWN);
    }

    /**
     * Reads the events of a schedule.
     *
     * @throws IllegalArgumentException if they are in an order that makes no sense
     */
    public static Script of(List<Event> events) {
        return new ScriptFormat(events).read();
    }

    /** Returns the lines of this script in a schedule. */
    public List<Event> events() {
        return ScriptFormat.write(this);
    }

    public Script with(Perturbation other) {
        return new Script(setup, other, waits, traits);
    }

    public Script with(Waits other) {
        return new Script(setup, perturbation, other, traits);
    }

    public Script withSetup(List<ListedSend> other) {
        return new Script(other, perturbation, waits, traits);
    }

    public boolean stateless() {
        return traits.stateless;
    }

    /** Returns all requests in order. */
    public List<ListedSend> sends() {
        return Stream.concat(setup.stream(), perturbation.sends().stream()).toList();
    }

    /** Returns the first request that the list lacks, or that needs the reply to a request that is not sent earlier. */
    public Optional<ListedSend> firstImpossible(RequestList list) {
        Set<String> sent = new HashSet<>();
        List<ListedSend> sends = sends();
        for (int i = 0; i < sends.size(); i++) {
            Optional<ListedRequest> request = list.find(sends.get(i).command());
            if (request.isEmpty() || !sent.containsAll(request.get().links().needs())) {
                return Optional.of(sends.get(i));
            }
            // The requests of a pair do not see each other's replies.
            if (i < setup.size() || perturbation instanceof Perturbation.Restart) {
                sent.add(sends.get(i).name());
            }
        }
        return Optional.empty();
    }

    /** Returns the scripts that lack one request, or one run of equal requests. A plain serial run has none. */
    public List<Script> reductions() {
        if (perturbation.equals(Perturbation.NONE)) {
            // Without its predecessors, a request may fail for another reason.
            return List.of();
        }
        List<Script> smaller = new ArrayList<>();
        if (perturbation instanceof Perturbation.Restart restart) {
            withoutOne(restart.later()).forEach(
                    later -> smaller.add(with(new Perturbation.Restart(restart.send(), restart.stop(), later))));
        }
        traits.reductions().forEach(fewer -> smaller.add(new Script(setup, perturbation, waits, fewer)));
        withoutOne(setup).forEach(fewer -> smaller.add(withSetup(fewer)));
        return smaller;
    }

    private static List<List<ListedSend>> withoutOne(List<ListedSend> sends) {
        List<List<ListedSend>> lists = new ArrayList<>();
        for (int i = sends.size() - 1; i >= 0; i--) {
            ListedSend removed = sends.get(i);
            lists.add(sends.stream().filter(send -> !send.equals(removed)).toList());
        }
        return lists.stream().distinct().toList();
    }
}
