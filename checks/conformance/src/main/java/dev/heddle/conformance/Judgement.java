package dev.heddle.conformance;

import java.util.List;

/**
 * The result of running one program many times.
 *
 * @param required the outcomes that had to occur
 */
record Judgement(ProgramMethod program, OutcomeCounts counts, List<String> required) {
    boolean ok() {
        return counts.forbiddenBy(program).isEmpty() && counts.missing(required).isEmpty();
    }

    /** Returns a line with the counts of the allowed outcomes, and an extra line for each problem. */
    @Override
    public String toString() {
        StringBuilder text = new StringBuilder(ok() ? "OK    " : "WRONG ");
        text.append(program.name()).append(": ").append(counts.describe(program.allowed()));
        counts.forbiddenBy(program)
                .forEach(outcome -> text.append("\n        forbidden: ").append(counts.describe(List.of(outcome))));
        if (counts.forbiddenBy(program).isEmpty()) {
            counts.missing(required).forEach(outcome -> text.append("\n        not reached: '" + outcome + "'"));
        }
        return text.toString();
    }
}
