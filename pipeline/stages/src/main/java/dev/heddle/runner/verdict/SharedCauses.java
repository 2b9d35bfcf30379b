package dev.heddle.runner.verdict;

import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.support.text.Quantity;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The tests that did not pass, grouped by their cause, so that a terminal shows each cause once. */
public final class SharedCauses {
    private static final int NAMED_TESTS = 3;

    private final Map<List<Object>, List<TestVerdict>> byCause = new LinkedHashMap<>();

    /** Adds a verdict, and returns its {@linkplain TestVerdict#news lines} unless an earlier one has the same cause. */
    public List<String> add(TestVerdict verdict) {
        if (verdict.news().isEmpty()) {
            return List.of();
        }
        List<TestVerdict> alike = byCause.computeIfAbsent(causeOf(verdict), first -> new ArrayList<>());
        alike.add(verdict);
        return alike.size() == 1 ? verdict.news() : List.of();
    }

    private static List<Object> causeOf(TestVerdict verdict) {
        if (verdict.warnings().stream().anyMatch(question -> question.reason().equals(verdict.reason()))) {
            // Each accepting line has to be shown. The results of older releases have none.
            return List.of(verdict.status(), verdict.warnings().stream()
                    .map(question -> question.accept().orElse(verdict.name())).toList());
        }
        return switch (verdict.status()) {
            case INCONCLUSIVE -> List.of(verdict.status(), verdict.message());
            // Two races may end in the same assertion, and each has its own schedule.
            case FLAKY, KNOWN, FIXED -> List.of(verdict.status(), verdict.name());
            default -> List.of(verdict.status(), verdict.message(), verdict.reason().cause(),
                    verdict.executions().signatures());
        };
    }

    /** Returns a line for each cause that several tests have. */
    public List<String> repetitions() {
        return byCause.values().stream().filter(alike -> alike.size() > 1).map(SharedCauses::line).toList();
    }

    private static String line(List<TestVerdict> alike) {
        List<String> names = alike.stream().map(TestVerdict::name).toList();
        return alike.get(0).status().id() + ": " + Quantity.of(alike.size(), "test") + " have the cause that is shown"
                + " above for the first of them: " + Excerpt.ofList(names, NAMED_TESTS);
    }
}
