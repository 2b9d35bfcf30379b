package dev.heddle.harness.support.text;

import java.util.Locale;

/** A formatter for counts with a noun: {@code 1 delivery}, {@code 1,024 deliveries}. */
public final class Quantity {
    /** The number of seconds from which a real time is shown in minutes. */
    private static final long MANY_SECONDS = 120;

    private Quantity() {}

    /** Returns a rough real time, such as {@code 35 s} or {@code 12 min}. */
    public static String ofTime(long nanos) {
        long seconds = Math.round(nanos / 1e9);
        return seconds < MANY_SECONDS ? seconds + " s" : of(Math.round(seconds / 60.0)) + " min";
    }

    /** Returns a number with separators: {@code 1,024}. */
    public static String of(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Returns a number with the singular or plural form of a noun. */
    public static String of(long count, String one, String many) {
        return of(count) + " " + (count == 1 ? one : many);
    }

    /** Returns a number with a noun whose plural ends in {@code s}. */
    public static String of(long count, String one) {
        return of(count, one, one + "s");
    }
}
