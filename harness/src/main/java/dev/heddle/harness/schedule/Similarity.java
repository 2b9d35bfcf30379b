package dev.heddle.harness.schedule;

import java.util.Collection;
import java.util.Comparator;
import java.util.Optional;

/** Spelling suggestions: finds the known name that is closest to a misspelt one. */
public final class Similarity {
    private Similarity() {}

    /** Returns the most similar name, or empty if more than about a third of it differs. */
    public static Optional<String> nearest(String given, Collection<String> known) {
        int near = Math.max(1, (given.length() + 1) / 3);
        return known.stream()
                .filter(name -> distance(given, name) <= near || (given.length() > 1 && name.startsWith(given)))
                .min(Comparator.comparingInt(name -> distance(given, name)));
    }

    /** Returns the end of an error message that suggests the most similar name; empty if there is none. */
    public static String hint(String given, Collection<String> known) {
        return nearest(given, known).map(name -> "; did you mean " + name + "?").orElse("");
    }

    /**
     * Returns the edit distance: an insertion, deletion, replacement or swap of neighbours costs one. An added or
     * removed digit costs two and a changed digit three, since a different number is rarely a typo.
     */
    private static int distance(String a, String b) {
        int[][] d = new int[a.length() + 1][b.length() + 1];
        for (int i = 0; i <= a.length(); i++) {
            for (int j = 0; j <= b.length(); j++) {
                int best = i == 0 && j == 0 ? 0 : Integer.MAX_VALUE;
                if (i > 0) {
                    best = d[i - 1][j] + weight(a.charAt(i - 1));
                }
                if (j > 0) {
                    best = Math.min(best, d[i][j - 1] + weight(b.charAt(j - 1)));
                }
                if (i > 0 && j > 0) {
                    best = Math.min(best, d[i - 1][j - 1] + replaced(a.charAt(i - 1), b.charAt(j - 1)));
                }
                if (i > 1 && j > 1 && a.charAt(i - 1) == b.charAt(j - 2) && a.charAt(i - 2) == b.charAt(j - 1)) {
                    best = Math.min(best, d[i - 2][j - 2] + 1);
                }
                d[i][j] = best;
            }
        }
        return d[a.length()][b.length()];
    }

    private static int weight(char c) {
        return Character.isDigit(c) ? 2 : 1;
    }

    private static int replaced(char a, char b) {
        return a == b ? 0 : weight(a) + weight(b) - 1;
    }
}
