package dev.heddle.harness.audit;

import java.util.Arrays;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/** Heuristics that guess the cause of a difference between two recorded lines. */
final class Suspects {
    static final String ORDER =
            "iteration over a HashMap or HashSet whose keys outlive an execution, because the scenario method"
                    + " holds them (use a LinkedHashMap, or give the keys a hashCode)";
    static final String CLOCK =
            "a clock that Heddle does not control, such as one that Kerberos reads"
                    + " (use System.nanoTime(), currentTimeMillis() or java.time)";
    static final String RANDOM =
            "a seeded random generator that outlives an execution, because the scenario method holds it"
                    + " (create it in an actor or in the main method)";
    static final String HASH =
            "an identity hash of an object that outlives an execution (give its class a hashCode and a toString)";
    static final String STATIC =
            "state that outlives an execution: an object that the scenario method created, or a real file"
                    + " (create it in an actor or in the main method)";

    private Suspects() {}

    static List<String> of(String first, String second, List<String> afterFirst, List<String> afterSecond) {
        if (first == null || second == null) {
            return List.of(STATIC, ORDER);
        }
        String a = differing(first, second);
        String b = differing(second, first);
        Set<String> suspects = new LinkedHashSet<>();
        if (afterSecond.contains(first) && afterFirst.contains(second) || permuted(a, b)) {
            suspects.add(ORDER);
        }
        if (isNumber(a, 10) && isNumber(b, 10)) {
            suspects.addAll(List.of(CLOCK, RANDOM));
        } else if (a.matches("[0-9a-f]{5,16}") && b.matches("[0-9a-f]{5,16}")) {
            suspects.addAll(List.of(HASH, CLOCK));
        } else if (isNumber(a, 1) && isNumber(b, 1)) {
            suspects.addAll(List.of(RANDOM, STATIC, CLOCK, HASH));
        }
        int count = Math.max(suspects.size(), 3);
        suspects.addAll(List.of(ORDER, STATIC, HASH));
        return suspects.stream().limit(count).toList();
    }

    /** Returns the part of a line that differs from the other line, widened to whole words. */
    private static String differing(String line, String other) {
        int start = 0;
        int limit = Math.min(line.length(), other.length());
        while (start < limit && line.charAt(start) == other.charAt(start)) {
            start++;
        }
        int end = 0;
        while (end < limit - start && line.charAt(line.length() - 1 - end) == other.charAt(other.length() - 1 - end)) {
            end++;
        }
        int from = start;
        int to = line.length() - end;
        while (from > 0 && Character.isLetterOrDigit(line.charAt(from - 1))) {
            from--;
        }
        while (to < line.length() && Character.isLetterOrDigit(line.charAt(to))) {
            to++;
        }
        return line.substring(from, to);
    }

    private static boolean isNumber(String text, int digits) {
        return text.matches("-?[0-9]{" + digits + ",}");
    }

    private static boolean permuted(String a, String b) {
        return !a.equals(b) && Arrays.equals(a.chars().sorted().toArray(), b.chars().sorted().toArray());
    }
}
