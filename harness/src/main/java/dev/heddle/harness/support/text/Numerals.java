package dev.heddle.harness.support.text;

import java.math.BigInteger;

/** A parser for numbers whose type is not declared, as in JSON. */
public final class Numerals {
    private Numerals() {}

    /** Returns a whole number as an {@code Integer}, a {@code Long} or a {@code BigInteger}, and others as doubles. */
    public static Number parse(String numeral) {
        if (numeral.contains(".") || numeral.contains("e") || numeral.contains("E")) {
            return Double.valueOf(numeral);
        }
        BigInteger whole = new BigInteger(numeral);
        if (whole.bitLength() < Integer.SIZE) {
            return whole.intValue();
        }
        if (whole.bitLength() < Long.SIZE) {
            return whole.longValue();
        }
        return whole;
    }
}
