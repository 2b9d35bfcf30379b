package dev.heddle.harness.run.replay;

import dev.heddle.harness.schedule.Event;
import java.util.Arrays;
import java.util.Comparator;
import java.util.PrimitiveIterator;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * The renaming of an actor or a thread, and of those that are numbered after it. If an additional thread turns
 * {@code Thread-0} into {@code Thread-1}, then {@code Thread-1} becomes {@code Thread-2}.
 */
record OwnerShift(String from, String to) {
    /** The order of the names of one series. */
    static final Comparator<String> BY_COUNTERS = Comparator.comparing(OwnerShift::counters, Arrays::compare);

    /** A number, or the letter that counts unnamed actors, as in {@code Cart$a}. */
    private static final Pattern COUNTER = Pattern.compile("\\d{1,9}|(?<=\\$)[a-z](?![a-zA-Z])");

    /** Returns a name without its counters. Names of one series differ only in those. */
    static String seriesOf(String owner) {
        return Event.nodeOf(owner) + COUNTER.matcher(withoutNode(owner)).replaceAll("#");
    }

    /** Returns the new name of an actor or a thread. */
    String apply(String owner) {
        if (owner.equals(from)) {
            return to;
        }
        if (!staysInSeries() || !seriesOf(owner).equals(seriesOf(from))) {
            return owner;
        }
        if (BY_COUNTERS.compare(owner, from) < 0) {
            return owner;
        }
        PrimitiveIterator.OfInt differences = differences().iterator();
        return Event.nodeOf(owner) + COUNTER.matcher(withoutNode(owner))
                .replaceAll(counter -> shifted(counter.group(), differences.nextInt()));
    }

    boolean staysInSeries() {
        return seriesOf(from).equals(seriesOf(to)) && counters(from).length == counters(to).length;
    }

    /** Returns the size of a shift within a series. One to higher numbers is smaller, because code tends to grow. */
    long size() {
        return differences().mapToLong(difference -> difference >= 0 ? 2L * difference : 1 - 2L * difference).sum();
    }

    private IntStream differences() {
        int[] before = counters(from);
        int[] after = counters(to);
        return IntStream.range(0, before.length).map(i -> after[i] - before[i]);
    }

    private static String shifted(String counter, int difference) {
        int value = valueOf(counter) + difference;
        return isNumber(counter) ? String.valueOf(value) : Character.toString(Math.clamp(value, 'a', 'z'));
    }

    private static int[] counters(String owner) {
        return COUNTER.matcher(withoutNode(owner)).results().mapToInt(counter -> valueOf(counter.group())).toArray();
    }

    private static int valueOf(String counter) {
        return isNumber(counter) ? Integer.parseInt(counter) : counter.charAt(0);
    }

    private static boolean isNumber(String counter) {
        return Character.isDigit(counter.charAt(0));
    }

    private static String withoutNode(String owner) {
        return owner.substring(Event.nodeOf(owner).length());
    }
}
