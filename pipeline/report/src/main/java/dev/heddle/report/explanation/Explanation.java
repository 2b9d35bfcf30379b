package dev.heddle.report.explanation;

import dev.heddle.harness.invariant.Violation;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/**
 * The explanation of a violation.
 *
 * @param opening the lines that follow the headline: the trigger of the failure, and its source line
 * @param failing all steps of the execution that can be described, of which the explanation {@linkplain Line#told
 *     shows} a few
 * @param passing the steps of the nearest passing execution that correspond to those shown, or differ from them;
 *     empty if none was found
 */
public record Explanation(String headline, List<String> opening, List<Line> failing, List<Line> passing,
        Conclusion conclusion, Figures figures) {
    /** The number of steps up to which the {@link RequiredSteps} get context. */
    static final int MAX_STEPS = 16;

    /** The number of steps of context that even a long list of required steps can get. */
    private static final int MIN_CONTEXT = 8;
    /** The empty explanation, for executions that need none. */
    public static final Explanation NONE = new Explanation("", List.of(), List.of(), Conclusion.of());

    private static final int LOCATION_COLUMN = 100;

    /**
     * A description of a step.
     *
     * @param step its 1-based number, as on the page and in the debugger
     * @param time its simulated time, such as {@code 5.001s}, or an empty string if time is not simulated
     * @param actor the actor, thread, node or client that acts, or an empty string for the network
     * @param location a file and line, such as {@code Cart.java:41}, or an empty string
     * @param margin the location as it is printed beside the text, such as {@code near Cart.java:41}
     */
    public record Line(int step, String time, String actor, String text, String location, String margin, boolean told,
            Link link) {

        public Line saying(String otherText, String otherLocation) {
            String otherMargin = otherLocation.equals(location) ? margin : otherLocation;
            return new Line(step, time, actor, otherText, otherLocation, otherMargin, told, link);
        }
    }

    /** The role of a step in the failure. A divergence is a step that the other execution lacks. */
    public enum Mark {
        PLAIN, FAULT, ABSENCE, DIVERGENCE
    }

    /**
     * The place of a told step in a sequence diagram.
     *
     * @param cause the number of the nearest told step that led to it, or 0
     * @param sender the sender of the message that it handles, or an empty string
     * @param label a short form of that message, or an empty string
     */
    public record Link(int cause, String sender, String label, Mark mark) {
        static final Link NONE = new Link(0, "", "", Mark.PLAIN);
    }

    /**
     * The findings that follow the steps.
     *
     * @param sentences the findings as text. The last one says what would make the execution pass, or that this is
     *     unknown.
     * @param passes true if a passing execution was found
     * @param difference the first step that differs without the seeded bugs, or null
     * @param decisive the number of the told step whose source line decides the outcome, or 0 if that is unknown
     */
    public record Conclusion(List<String> sentences, boolean passes, FirstDifference difference, int decisive) {
        /** Returns a conclusion without a passing execution or a difference. */
        public static Conclusion of(String... sentences) {
            return of(List.of(sentences));
        }

        /** Like {@link #of(String...)}. */
        public static Conclusion of(List<String> sentences) {
            return new Conclusion(sentences, false, null, 0);
        }
    }

    /**
     * The parts that a page shows in views of their own.
     *
     * @param columns present if the told steps are those of two overlapping requests
     * @param plot present if work has piled up
     * @param operations present if a workload's check has failed
     */
    public record Figures(Optional<SideBySide> columns, Optional<LoadPlot> plot, Optional<OperationTimeline> operations,
            SystemLog log) {}

    /** Creates an explanation with one column, and without an opening. */
    public Explanation(String headline, List<Line> failing, List<Line> passing, Conclusion conclusion) {
        this(headline, List.of(), failing, passing, conclusion, Optional.empty());
    }

    /** Creates an explanation without figures, except for the given columns. */
    public Explanation(String headline, List<String> opening, List<Line> failing, List<Line> passing,
            Conclusion conclusion, Optional<SideBySide> columns) {
        this(headline, opening, failing, passing, conclusion,
                new Figures(columns, Optional.empty(), Optional.empty(), SystemLog.EMPTY));
    }

    public Explanation with(LoadPlot course) {
        return with(new Figures(columns(), Optional.of(course), figures.operations, figures.log));
    }

    public Explanation with(Optional<OperationTimeline> operations, SystemLog log) {
        return with(new Figures(columns(), plot(), operations, log));
    }

    private Explanation with(Figures others) {
        return new Explanation(headline, opening, failing, passing, conclusion, others);
    }

    public Optional<SideBySide> columns() {
        return figures.columns;
    }

    public Optional<LoadPlot> plot() {
        return figures.plot;
    }

    /** Returns the most steps that are told, given the required ones. */
    static int maxSteps(Set<Integer> required) {
        return Math.max(MAX_STEPS, required.size() + MIN_CONTEXT);
    }

    /** Returns a placeholder that says why no explanation is available. */
    public static Explanation untold(Violation violation, String reason) {
        return new Explanation(violation.headline(), List.of(), List.of(),
                Conclusion.of("No explanation was found: " + reason + "."));
    }

    /** Returns the sentence that states the condition under which the execution passes, if there is one. */
    public Optional<String> passCondition() {
        return conclusion.passes ? Optional.of(ending().getLast()) : Optional.empty();
    }

    public List<String> ending() {
        return conclusion.sentences;
    }

    public FirstDifference difference() {
        return conclusion.difference;
    }

    public List<Line> told() {
        return failing.stream().filter(Line::told).toList();
    }

    /** Returns the headline, followed by the indented {@link #body}. */
    public List<String> lines() {
        return headline.isEmpty()
                ? List.of()
                : Stream.concat(Stream.of(headline), body().stream().map("  "::concat)).toList();
    }

    /** Returns the opening, the operations of a proof, the told steps and the conclusion. */
    public List<String> body() {
        List<String> operations = figures.operations.map(OperationTimeline::lines).orElse(List.of());
        return Stream.of(opening, operations, rows(), ending()).flatMap(List::stream).toList();
    }

    /** Returns the told steps in columns. An ellipsis marks an omission before a step. */
    private List<String> rows() {
        List<Line> told = told();
        if (columns().isPresent()) {
            return columns().get().rows(told);
        }
        List<Line> afterOmission = told.stream().skip(1).filter(line -> !failing.get(failing.indexOf(line) - 1).told)
                .toList();
        List<String> rows = new ArrayList<>();
        for (Line line : told) {
            Line last = told.getLast();
            boolean hasTimes = !last.time.matches("|0\\.000s");
            StringBuilder text = new StringBuilder();
            if (!afterOmission.isEmpty()) {
                text.append(afterOmission.contains(line) ? "… " : "  ");
            }
            text.append(aligned(line.step + ". ", last.step + ". "));
            if (hasTimes) {
                text.append(aligned(line.time, last.time)).append("  ");
            }
            text.append(line.text);
            String gap = " ".repeat(Math.max(2, LOCATION_COLUMN - text.length()));
            rows.add((text + gap + line.margin()).stripTrailing());
        }
        return rows;
    }

    private static String aligned(String text, String longest) {
        return " ".repeat(Math.max(0, longest.length() - text.length())) + text;
    }
}
