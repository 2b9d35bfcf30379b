package dev.heddle.system.workload;

import dev.heddle.api.ClientWorkload;
import dev.heddle.api.Invocation;
import dev.heddle.api.Operation;
import dev.heddle.api.OperationType;
import dev.heddle.api.Result;
import dev.heddle.harness.world.error.HookError;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The text of operations and results, as in {@code compare-and-set 7 from 3 key 2} and {@code transfer n2}. */
public final class OperationText {
    /** The expected value of an operation whose text has none. It gets one when it is sent. */
    static final int UNSET = -1;
    static final int MAX_NUMBER = 999_999_999;

    private static final Pattern OPERATION =
            Pattern.compile("([a-z-]+)(?: ([0-9]{1,9}))?(?: (?:from|of) ([0-9]{1,9}))?(?: key ([0-9]{1,3}))?");
    private static final int MAX_VALUES_SHOWN = 6;

    final OperationTypes types;
    private final ClientWorkload.Settings workload;

    OperationText(ClientWorkload.Settings workload, OperationTypes types) {
        this.workload = workload;
        this.types = types;
        for (OperationType type : types.all()) {
            if (workload.actions.stream().anyMatch(action -> action.isCalled(type.name()))) {
                throw HookError.wrong("the workload",
                        "has an operation and an operator's action called '" + type.name() + "'; rename the action");
            }
        }
    }

    /** Returns the text of an operation whose value is chosen when it is sent. */
    String of(String type, int key) {
        return of(new Operation(type, key, 0, UNSET, ""));
    }

    String of(Operation operation) {
        if (!operation.member().isEmpty()) {
            return operation.type() + " " + operation.member();
        }
        OperationType type = types.named(operation.type()).orElseThrow();
        boolean hasExpected = OperationTypes.hasExpected(type) && operation.expected() != UNSET;
        String preposition = type.role() == OperationType.Role.RELEASE ? " of " : " from ";
        return operation.type() + (operation.value() > 0 ? " " + operation.value() : "")
                + (hasExpected ? preposition + operation.expected() : "")
                + (workload.keys > 1 ? " key " + operation.key() : "");
    }

    /** @throws IllegalArgumentException if the workload has no such operation */
    Operation parse(String text) {
        return parseAction(text).or(() -> parseOperation(text)).orElseThrow(() -> new IllegalArgumentException(
                "unknown operation '" + text + "'; expected one like " + examples()));
    }

    private String examples() {
        return types.all().reversed().stream()
                .map(type -> new Operation(type.name(), 1, OperationTypes.hasValue(type) ? 7 : 0, UNSET, ""))
                .map(example -> "'" + of(example) + "'").collect(Collectors.joining(" or "));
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
        int value = numberOr(parts.group(2), 0);
        int key = numberOr(parts.group(4), 1);
        return types.named(parts.group(1)).filter(type -> value == 0 || OperationTypes.hasValue(type))
                .filter(_ -> key >= 1 && key <= workload.keys).map(type -> new Operation(type.name(), key, value,
                        OperationTypes.hasExpected(type) ? numberOr(parts.group(3), UNSET) : 0, ""));
    }

    private static int numberOr(String digits, int otherwise) {
        return digits == null ? otherwise : Integer.parseInt(digits);
    }

    /** Returns the text of a result, with only the last values of a long list. */
    public static String of(Result result) {
        return switch (result.outcome()) {
            case OK -> result.values().isEmpty() && result.numbers().isEmpty() ? "ok" : "ok " + dataOf(result);
            case FAILED -> "failed: " + result.reason();
            case UNKNOWN -> "unknown: " + result.reason();
        };
    }

    private static String dataOf(Result result) {
        if (result.numbers().isEmpty()) {
            return of(result.values());
        }
        if (result.numbers().size() != result.values().size()) {
            return of(result.numbers());
        }
        return of(IntStream.range(0, result.values().size())
                .mapToObj(i -> result.values().get(i) + " at " + result.numbers().get(i)).toList());
    }

    /** Returns an operation with its node and its result, for a violation. */
    String describe(Invocation one) {
        String result = one.isRead() && one.hasSucceeded() ? dataOf(one.result()) : of(one.result());
        return "'" + of(one.operation()) + "' on " + one.node() + " (" + result + ")";
    }

    private static String of(List<?> values) {
        int omitted = Math.max(0, values.size() - MAX_VALUES_SHOWN);
        return values.stream().skip(omitted).map(String::valueOf)
                .collect(Collectors.joining(", ", omitted == 0 ? "[" : "[" + omitted + " earlier, ", "]"));
    }
}
