package dev.heddle.system.workload;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Operation;
import dev.heddle.api.Result;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** The text of operations and results, as in {@code compare-and-set 7 from 3 key 2} and {@code transfer n2}. */
public final class OperationText {
    static final String READ = "read";
    static final String DEQUEUE = "dequeue";
    static final String COMPARE_AND_SET = "compare-and-set";
    /** The expected value of a compare-and-set whose text has none. It gets one when it is sent. */
    static final int UNSET = -1;

    private static final Pattern OPERATION =
            Pattern.compile("([a-z-]+)(?: ([0-9]{1,9}))?(?: from ([0-9]{1,9}))?(?: key ([0-9]{1,3}))?");
    private static final int MAX_VALUES_SHOWN = 6;

    private final ClientWorkload.Settings workload;

    OperationText(ClientWorkload.Settings workload) {
        this.workload = workload;
    }

    /** Returns the type of the operations that store a value unconditionally. */
    String writeType() {
        return switch (workload.model) {
            case LIST -> "append";
            case REGISTER -> "write";
            case SET -> "add";
            case AT_LEAST_ONCE_QUEUE, EXACTLY_ONCE_QUEUE -> "enqueue";
        };
    }

    String readType() {
        return writeType().equals("enqueue") ? DEQUEUE : READ;
    }

    boolean stores(String type) {
        return type.equals(writeType()) || (workload.model == ClientWorkload.Model.REGISTER
                && type.equals(COMPARE_AND_SET));
    }

    /** Returns the text of an operation whose value is chosen when it is sent. */
    String of(String type, int key) {
        return of(new Operation(type, key, 0, UNSET, ""));
    }

    String of(Operation operation) {
        if (!operation.member().isEmpty()) {
            return operation.type() + " " + operation.member();
        }
        boolean hasExpected = operation.type().equals(COMPARE_AND_SET) && operation.expected() != UNSET;
        return operation.type() + (operation.value() > 0 ? " " + operation.value() : "")
                + (hasExpected ? " from " + operation.expected() : "")
                + (workload.keys > 1 ? " key " + operation.key() : "");
    }

    /** @throws IllegalArgumentException if the workload has no such operation */
    Operation parse(String text) {
        return parseAction(text).or(() -> parseOperation(text)).orElseThrow(() -> new IllegalArgumentException(
                "unknown operation '" + text + "'; expected one like '" + of(new Operation(writeType(), 1, 7, 0, ""))
                        + "' or '" + of(readType(), 1) + "'"));
    }

    private Optional<Operation> parseAction(String text) {
        String[] words = text.split(" ");
        if (words.length != 2 || workload.actions.stream().noneMatch(action -> action.isCalled(words[0]))) {
            return Optional.empty();
        }
        return Optional.of(new Operation(words[0], 1, 0, 0, words[1]));
    }

    private Optional<Operation> parseOperation(String text) {
        Matcher parts = OPERATION.matcher(text);
        if (!parts.matches()) {
            return Optional.empty();
        }
        String type = parts.group(1);
        int value = numberOr(parts.group(2), 0);
        int key = numberOr(parts.group(4), 1);
        boolean isKnown = stores(type) || (type.equals(readType()) && value == 0);
        if (!isKnown || key < 1 || key > workload.keys) {
            return Optional.empty();
        }
        int expected = type.equals(COMPARE_AND_SET) ? numberOr(parts.group(3), UNSET) : 0;
        return Optional.of(new Operation(type, key, value, expected, ""));
    }

    private static int numberOr(String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    /** Returns the text of a result, with only the last values of a long list. */
    public static String of(Result result) {
        return switch (result.outcome()) {
            case OK -> result.values().isEmpty() ? "ok" : "ok " + of(result.values());
            case FAILED -> "failed: " + result.reason();
            case UNKNOWN -> "unknown: " + result.reason();
        };
    }

    static String of(List<Integer> values) {
        int omitted = Math.max(0, values.size() - MAX_VALUES_SHOWN);
        return values.stream().skip(omitted).map(String::valueOf)
                .collect(Collectors.joining(", ", omitted == 0 ? "[" : "[" + omitted + " earlier, ", "]"));
    }
}
