package dev.heddle.extensions.trials.explanation;

import dev.heddle.extensions.trials.play.ScriptClient;
import dev.heddle.extensions.trials.script.ListedSend;
import dev.heddle.extensions.trials.script.Perturbation.Overlap;
import dev.heddle.extensions.trials.script.Script;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.invariant.Reply;
import dev.heddle.harness.invariant.Violation;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.Excerpt;
import dev.heddle.harness.world.log.Note;
import dev.heddle.report.explanation.AnnotatedExecution;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Lines;
import dev.heddle.report.explanation.Opening;
import dev.heddle.report.explanation.Sentences;
import dev.heddle.report.explanation.SideBySide;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** The explanation of two overlapping requests: the statements of each, in the order in which they took effect. */
public final class OverlapNarrator {

    private static final int MAX_STEPS_PER_REQUEST = 9;
    private static final int MAX_SETUP_NAMES = 4;
    private static final int MAX_REPLY_LENGTH = 80;
    /** Matches the parts of a statement that take much room, and say nothing about an overlap. */
    private static final Pattern TIMESTAMP = Pattern.compile("'\\d{4}-\\d\\d-\\d\\d[ T][\\d:.+…]*'");
    private static final Pattern END_OF_UUID =
            Pattern.compile("(?<=\\p{XDigit}{8})(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}");

    /** The kinds of step that a request has, the most telling first. */
    private enum Role {
        REPLY_OR_ERROR,
        WRITE,
        READ,
        OTHER
    }

    private final Sentences sentences;
    private final AnnotatedExecution execution;
    private final Script script;
    private final Overlap overlap;
    private final Violation violation;
    /** True if a table differs that some statement names. Statements on other tables are then left out. */
    private final boolean rowsDiffer;

    public OverlapNarrator(Sentences sentences, Script script, Violation violation) {
        this.sentences = sentences;
        this.script = script;
        this.violation = violation;
        execution = sentences.execution();
        overlap = (Overlap) script.perturbation();
        rowsDiffer = IntStream.range(0, execution.size()).anyMatch(this::isAboutDifference);
    }

    public Explanation explanation(RequestList list) {
        String secondClient = ScriptClient.OF_PAIR.get(1);
        int meeting = execution.stepsCausedBy(secondClient).findFirst().orElseThrow();
        SortedSet<Integer> told = new TreeSet<>(Set.of(meeting));
        ScriptClient.OF_PAIR.forEach(client -> told.addAll(mostTelling(client, meeting)));
        sentences.mergeAutocommits(told);
        List<Integer> ofSecond =
                execution.stepsCausedBy(secondClient).filter(told::contains).mapToObj(step -> step + 1).toList();
        Lines lines = new Lines(sentences, told, List.of());
        List<Explanation.Line> all = IntStream.range(0, execution.size())
                .filter(step -> told.contains(step) || sentences.of(step).weight() > Sentences.SILENT)
                .mapToObj(step -> told.contains(step) ? shortened(lines.line(step), meeting) : lines.line(step))
                .toList();
        SideBySide columns =
                new SideBySide(list.withTitles(setup()), heading("A", overlap.first(), list),
                        heading("B", overlap.second(), list), ofSecond);
        String trigger = "no fault, but " + overlap.second().name() + overlap.hold()
                .map(point -> " runs while " + overlap.first().name() + " is held " + point.words())
                .orElse(" is sent at the same time as " + overlap.first().name());
        String restart = script.traits().restartsAtEnd() ? "; the outcome is also read after a restart" : "";
        int lastWrite = told.stream().filter(this::isAboutDifference)
                .filter(step -> statementsOf(step).stream().anyMatch(note -> note.kind() == Note.Kind.ACTION))
                .filter(step -> !sentences.endsTransaction(step) && !sentences.of(step).location().isEmpty())
                .max(Comparator.naturalOrder()).orElseGet(() -> Opening.lastEffect(sentences, told));
        return new Explanation(violation.headline(),
                Opening.of(list.withTitles(trigger) + restart, sentences,
                        Opening.outsideScenario(sentences, lastWrite, told)),
                all,
                List.of(),
                Explanation.Conclusion.of(violation.evidence().differences()), Optional.of(columns));
    }

    private String heading(String letter, ListedSend send, RequestList list) {
        boolean onOneNode = overlap.first().node().equals(overlap.second().node());
        String titled = list.withTitles(send.name());
        String title = titled.equals(send.name()) ? "" : titled + ", ";
        return letter + ": " + title + send.command() + (onOneNode ? "" : ", on " + send.node());
    }

    private String setup() {
        Map<String, Long> counts = script.setup().stream()
                .collect(Collectors.groupingBy(ListedSend::name, LinkedHashMap::new, Collectors.counting()));
        List<String> names = counts.keySet().stream()
                .map(name -> counts.get(name) == 1 ? name : name + " (" + counts.get(name) + " times)").toList();
        return names.isEmpty() ? "" : "After " + Excerpt.ofList(names, MAX_SETUP_NAMES) + ":";
    }

    private List<Integer> mostTelling(String client, int meeting) {
        List<Integer> own = execution.stepsCausedBy(client).skip(1)
                .filter(step -> sentences.of(step).weight() > Sentences.FAINT).boxed().toList();
        boolean hasStatements = own.stream().anyMatch(step -> !statementsOf(step).isEmpty());
        Comparator<Integer> aboutDifferenceFirst = Comparator.comparing(this::isAboutDifference).reversed();
        Comparator<Integer> mostTellingFirst = Comparator.comparing(this::roleOf).thenComparing(aboutDifferenceFirst)
                .thenComparingDouble(step -> -sentences.of(step).weight())
                .thenComparingInt(step -> Math.abs(step - meeting));
        return own.stream().filter(step -> !hasStatements || mattersBesideStatements(step)).sorted(mostTellingFirst)
                .limit(MAX_STEPS_PER_REQUEST).toList();
    }

    private Role roleOf(int step) {
        List<Note> statements = statementsOf(step);
        if (execution.replyIn(step).isPresent() || sentences.isAbsence(step)) {
            return Role.REPLY_OR_ERROR;
        }
        if (statements.isEmpty()) {
            return execution.isExternal(execution.event(step)) ? Role.WRITE : Role.OTHER;
        }
        return statements.stream().allMatch(note -> note.kind() == Note.Kind.READ) ? Role.READ : Role.WRITE;
    }

    private boolean mattersBesideStatements(int step) {
        return switch (roleOf(step)) {
            case REPLY_OR_ERROR -> true;
            case WRITE -> !sentences.endsTransaction(step) || followsWrite(step);
            // A query matters if either request writes to its table.
            case READ -> !rowsDiffer || statementsOf(step).stream().map(Note::about).anyMatch(this::isWritten);
            // If the rows are right, the bug is in memory.
            case OTHER -> !rowsDiffer
                    && sentences.of(step).effects().stream().anyMatch(note -> note.kind() == Note.Kind.WRITE);
        };
    }

    /** Returns true if a step's transaction has written something. The commit of mere queries says nothing. */
    private boolean followsWrite(int step) {
        return IntStream.iterate(step - 1, earlier -> earlier >= 0, earlier -> earlier - 1)
                .filter(earlier -> execution.request(earlier) == execution.request(step))
                .filter(earlier -> !statementsOf(earlier).isEmpty() && connectionOf(earlier).equals(connectionOf(step)))
                .takeWhile(earlier -> !sentences.endsTransaction(earlier)).mapToObj(this::statementsOf)
                .flatMap(List::stream).anyMatch(statement -> statement.kind() == Note.Kind.ACTION);
    }

    private Optional<String> connectionOf(int step) {
        return statementsOf(step).stream().flatMap(note -> note.clause().values(Clause.Type.CONNECTION).stream())
                .findFirst();
    }

    private boolean isWritten(String table) {
        return ScriptClient.OF_PAIR.stream().flatMapToInt(execution::stepsCausedBy).mapToObj(this::statementsOf)
                .flatMap(List::stream).anyMatch(note -> note.kind() != Note.Kind.READ && note.about().equals(table));
    }

    private boolean isAboutDifference(int step) {
        return statementsOf(step).stream().map(note -> note.about().replace(Note.TABLE, ""))
                .anyMatch(table -> !table.isEmpty() && violation.evidence().values().contains(table));
    }

    private List<Note> statementsOf(int step) {
        List<Note> effects = sentences.of(step).effects();
        List<Note> run = effects.stream().filter(note -> note.clause().is(Clause.Type.SQL_STATEMENT)).toList();
        // A statement may also be blocked or rejected.
        return !run.isEmpty()
                ? run
                : effects.stream().filter(note -> !note.clause().values(Clause.Type.CONNECTION).isEmpty()).toList();
    }

    private Explanation.Line shortened(Explanation.Line line, int meeting) {
        int step = line.step() - 1;
        return line.saying(text(step, meeting),
                statementsOf(step).stream().map(Note::location).findFirst().orElse(line.location()));
    }

    private String text(int step, int meeting) {
        if (step == meeting) {
            return overlap.hold().map(point -> "is sent while A is held " + point.words())
                    .orElse("is sent at the same time as A");
        }
        List<Note> statements = statementsOf(step);
        if (!statements.isEmpty()) {
            return statements.stream().map(OverlapNarrator::words).collect(Collectors.joining(", and "));
        }
        return execution.replyIn(step).map(OverlapNarrator::words).orElse(sentences.of(step).text());
    }

    private static String words(Note statement) {
        String words = statement.clause().without(Clause.Type.CONNECTION).words();
        words = END_OF_UUID.matcher(TIMESTAMP.matcher(words).replaceAll("…")).replaceAll("…");
        return statement.clause().is(Clause.Type.SQL_STATEMENT) ? words : "the database " + words;
    }

    private static String words(Reply reply) {
        return "gets "
                + (reply.status() > 0 ? reply.status() : Excerpt.of(Secrets.mask(reply.text()), MAX_REPLY_LENGTH));
    }
}
