package dev.heddle.extensions.trials.outcome;

import dev.heddle.extensions.trials.outcome.FactSource.SourceKind;
import java.math.BigInteger;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/**
 * The rules that tell a counter in memory, such as the source of invoice numbers, from other state in memory, such as a
 * balance. A counter may skip a value if a transaction is retried. A balance may not.
 */
public final class Counters {
    /** The columns in which Hibernate and EclipseLink keep a sequence if they use a table for it. */
    private static final Set<String> SEQUENCE_COLUMNS = Set.of("next_val", "next_hi", "seq_count");

    private Counters() {}

    /** Returns true for a row that stands for a sequence. It is updated in a transaction of its own. */
    static boolean isSequenceRow(Fact fact) {
        return fact.source().kind() == SourceKind.ROW
                && fact.fields().keySet().stream().anyMatch(SEQUENCE_COLUMNS::contains);
    }

    /** Returns true if a field belongs to rows that an outcome only inserts, and has another value in each. */
    public static boolean mayNumberRows(FieldPath path, Observation outcome) {
        if (path.source().kind() != SourceKind.ROW) {
            return false;
        }
        boolean updatesRows = outcome.only(path.source()::equals).counts().values().stream().anyMatch(n -> n < 0);
        return !updatesRows && outcome.duplicatesIn(path) == 0;
    }

    /**
     * Returns true if a field has advanced as a counter does: by at most one for each row that the requests insert.
     *
     * @param first the outcome of some requests
     * @param second their outcome if they are sent again after their rows have been undone
     */
    public static boolean hasAdvanced(FieldPath path, Observation first, Observation second) {
        List<String> before = sorted(first.addedValuesIn(path));
        List<String> after = sorted(second.addedValuesIn(path));
        if (before.size() != after.size() || before.equals(after)) {
            return false;
        }
        int rows = first.only(source -> source.kind() == SourceKind.ROW).counts().values().stream()
                .mapToInt(count -> Math.max(0, count)).sum();
        return IntStream.range(0, before.size()).allMatch(i -> isWithinSteps(before.get(i), after.get(i), rows));
    }

    private static List<String> sorted(List<String> values) {
        return values.stream().sorted(Comparator.comparingInt(String::length).thenComparing(text -> text)).toList();
    }

    private static boolean isWithinSteps(String before, String after, int steps) {
        boolean differsOnlyInDigits = before.replaceAll("\\d+", "0").equals(after.replaceAll("\\d+", "0"));
        if (!differsOnlyInDigits) {
            // The steps of a code such as "b7" cannot be counted, but no amount looks like one.
            return IdsAndTimes.isString(before) && before.length() == after.length();
        }
        BigInteger distance = digitsOf(after).subtract(digitsOf(before));
        return distance.signum() > 0 && distance.compareTo(BigInteger.valueOf(steps)) <= 0;
    }

    private static BigInteger digitsOf(String value) {
        return new BigInteger("0" + value.replaceAll("\\D", ""));
    }
}
