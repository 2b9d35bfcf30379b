package dev.heddle.report.explanation;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.log.Note;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;

/** The source lines of SQL statements, where the line that has sent one does not tell it from others. */
final class StatementLines {

    /** The most causes that are searched for the code that has handed a statement to a library's thread. */
    private static final int MAX_CAUSES = 40;

    private final AnnotatedExecution execution;

    /** The statements that each line has sent, and the lines that have called it. */
    private final Map<String, Set<String>> statements = new HashMap<>();
    private final Map<String, Set<String>> callers = new HashMap<>();

    /** The line of each statement that waits for a lock, by step. */
    private final Map<Integer, Note.Site> lockWaits = new HashMap<>();

    StatementLines(AnnotatedExecution execution) {
        this.execution = execution;
        for (int step = 0; step < execution.size(); step++) {
            for (Note note : execution.notes(step)) {
                if (isStatement(note)) {
                    Note.Site site = siteOf(note, step);
                    statements.computeIfAbsent(site.location(), first -> new HashSet<>())
                            .add(note.about() + note.kind());
                    callers.computeIfAbsent(site.location(), first -> new HashSet<>()).add(site.caller());
                    if (note.clause().is(Clause.Type.LOCK_WAIT)) {
                        lockWaits.put(step, site);
                    }
                }
            }
        }
    }

    private static boolean isStatement(Note note) {
        return note.clause().is(Clause.Type.SQL_STATEMENT) || !note.clause().values(Clause.Type.CONNECTION).isEmpty();
    }

    /** Returns a note with the line that says most about it. Only the notes on statements change. */
    Note located(Note note, int step) {
        if (!isStatement(note)) {
            return note;
        }
        Note.Site site = siteOf(note, step);
        boolean isSharedHelper = statements.get(site.location()).size() > 1 && callers.get(site.location()).size() > 1;
        return new Note(note.kind(), note.clause(), note.about(),
                isSharedHelper && !site.caller().isEmpty() ? new Note.Site(site.caller(), "") : site);
    }

    /** Returns a statement's line, or the line that has started its task: Slick and Doobie use their own threads. */
    private Note.Site siteOf(Note statement, int step) {
        ClientRequest request = execution.request(step);
        if (!statement.location().isEmpty() || request == ClientRequest.NONE) {
            return statement.site();
        }
        return execution.causes(step).limit(MAX_CAUSES).takeWhile(cause -> execution.request(cause) == request)
                .mapToObj(cause -> execution.origin(execution.event(cause)).site())
                .filter(site -> !site.location().isEmpty()).findFirst()
                .orElseGet(() -> siteOfWait(request, step));
    }

    /** Returns the line at which a request's open transaction has waited. Later causes lead to the lock's holder. */
    private Note.Site siteOfWait(ClientRequest request, int step) {
        return IntStream.iterate(step - 1, earlier -> earlier >= 0, earlier -> earlier - 1)
                .filter(earlier -> execution.request(earlier) == request)
                .takeWhile(earlier -> !execution.has(earlier, Note.Kind.END_OF_TRANSACTION))
                .filter(lockWaits::containsKey).mapToObj(lockWaits::get).findFirst().orElse(Note.Site.NONE);
    }
}
