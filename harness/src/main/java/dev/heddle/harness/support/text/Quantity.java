package dev.heddle.harness.support.text;

import java.util.Locale;

/** A formatter for counts with a noun: {@code 1 delivery}, {@code 1,024 deliveries}. */
public final class Quantity {
    private Quantity() {}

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
