package dev.heddle.harness.world.log;

import dev.heddle.harness.support.text.Clause;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.function.Function;
import java.util.function.ObjIntConsumer;
import java.util.function.Predicate;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** The {@linkplain Note notes} on the current step. */
public final class StepNotes {
    /** The factor by which a {@linkplain #isProlonged prolonged} setting is multiplied. */
    public static final int PROLONGATION = 10;

    /**
     * The number of executions in this JVM that take notes. It is not volatile, because an execution needs to see only
     * its own increment. The field is public because every branch in the application reads it, and a call would be slow
     * until it is optimized.
     */
    public static int takers;

    /** The most expectations that are tracked. Others count as met. */
    private static final int MAX_UNMET = 1_000;
    /** The most notes that are searched for an earlier one about the same exception. */
    private static final int MAX_LOOKBACK = 200;

    private final List<Supplier<Note>> notes = new ArrayList<>();
    private final QueuedRequests queuedRequests = new QueuedRequests();
    private Supplier<Note.Site> sites = () -> Note.Site.NONE;
    private Function<String, Optional<Note.Site>> literalSites = text -> Optional.empty();
    private Function<Throwable, Optional<Note.Site>> throwSites = thrown -> Optional.empty();
    private ObjIntConsumer<boolean[]> branches = (flags, probe) -> {};
    private BooleanSupplier inLibrary = () -> false;
    private Supplier<Optional<String>> libraryCalls = Optional::empty;
    private boolean wanted;
    private String prolonged = "";
    /** The unmet expectations. They are in a list, because asking for an identity hash would change the execution. */
    private final List<Expectation> unmet = new ArrayList<>();
    private int expectations;

    private record OfException(Throwable thrown, Supplier<Note> note) implements Supplier<Note> {
        @Override
        public Note get() {
            return note.get();
        }
    }

    private record Finished(Note note) implements Supplier<Note> {
        @Override
        public Note get() {
            return note;
        }
    }

    private record Expectation(Object holder, Object subject, String id) {}

    /** Returns the notes of the calling thread's execution, or null if notes are disabled. */
    public static @Nullable StepNotes current() {
        ApplicationLog log = takers == 0 ? null : ApplicationLog.current();
        return log != null && log.notes().wanted ? log.notes() : null;
    }

    /** Adds a note to the calling thread's execution, if notes are enabled. */
    public static void note(Note.Kind kind, Supplier<Clause> clause) {
        StepNotes notes = current();
        if (notes != null) {
            notes.add(kind, clause.get(), "");
        }
    }

    /** Called at each branch in the application. A branch is identified by its class's flags and an index. */
    public static void branch(boolean[] flags, int probe) {
        if (current() != null) {
            current().branches.accept(flags, probe);
        }
    }

    public void onBranch(ObjIntConsumer<boolean[]> listener) {
        branches = listener;
    }

    /** Sets the functions that implement {@link #site}, {@link #siteOfLiteral} and {@link #addThrow}. */
    public void locateBy(Supplier<Note.Site> innermost, Function<String, Optional<Note.Site>> ofText,
            Function<Throwable, Optional<Note.Site>> ofException) {
        throwSites = ofException;
        sites = innermost;
        literalSites = ofText;
    }

    /** Sets the functions that implement {@link #isInLibrary} and {@link #addWriter}. */
    public void recognizeLibrariesBy(BooleanSupplier test, Supplier<Optional<String>> calls) {
        inLibrary = test;
        libraryCalls = calls;
    }

    /** Returns true if the calling thread has entered the JDK from a library, and not from the application. */
    public boolean isInLibrary() {
        return inLibrary.getAsBoolean();
    }

    /** @param setting the path of the configured duration to extend, or an empty string */
    public void begin(boolean areWanted, String setting) {
        if (wanted != areWanted) {
            synchronized (StepNotes.class) {
                takers += areWanted ? 1 : -1;
            }
        }
        wanted = areWanted;
        prolonged = setting;
        notes.clear();
        queuedRequests.clear();
        unmet.clear();
        expectations = 0;
    }

    public QueuedRequests queuedRequests() {
        return queuedRequests;
    }

    public boolean areWanted() {
        return wanted;
    }

    /** Returns true if this execution tests whether a setting matters, by extending its duration. */
    public boolean isProlonged(String setting) {
        return prolonged.equals(setting);
    }

    /** Adds a note at the line that the calling thread is executing, if notes are enabled. */
    public void add(Note.Kind kind, Clause clause, String about) {
        add(kind, clause, about, site());
    }

    /** Adds a note at the given line, if notes are enabled. */
    public void add(Note.Kind kind, Clause clause, String about, Note.Site site) {
        if (wanted) {
            notes.add(new Finished(new Note(kind, clause, about, site)));
        }
    }

    /** Records the library methods through which the calling thread changes something, if notes are enabled. */
    public void addWriter(Clause action, String about) {
        if (wanted) {
            libraryCalls.get().ifPresent(methods -> add(Note.Kind.LINE, Clause.of("%s, in %s", action, methods),
                    Note.WRITER + about, Note.Site.NONE));
        }
    }

    /** Removes this step's notes of a type, because what they announce has not happened. */
    public void retract(Clause.Type type) {
        notes.removeIf(note -> note instanceof Finished finished && finished.note.clause().is(type));
    }

    /**
     * Adds an {@linkplain Note.Kind#EXPECTATION expectation}, if notes are enabled. It is identified by two objects,
     * such as a stash and a message, which are compared by identity.
     */
    public void expect(Object holder, Object subject, Clause ifUnmet, Note.Site site) {
        if (wanted) {
            String id = "<expectation>" + expectations++;
            if (unmet.size() == MAX_UNMET) {
                add(Note.Kind.COMPLETION, Clause.NONE, unmet.remove(MAX_UNMET - 1).id, Note.Site.NONE);
            }
            unmet.add(new Expectation(holder, subject, id));
            add(Note.Kind.EXPECTATION, ifUnmet, id, site);
        }
    }

    /** Completes the oldest unmet {@linkplain #expect expectation} with these objects. Returns true if found. */
    public boolean complete(Object holder, Object subject) {
        for (int i = 0; i < unmet.size(); i++) {
            if (unmet.get(i).holder == holder && unmet.get(i).subject == subject) {
                add(Note.Kind.COMPLETION, Clause.NONE, unmet.remove(i).id, Note.Site.NONE);
                return true;
            }
        }
        return false;
    }

    /** Returns the application line that the calling thread is executing, if notes are enabled. */
    public Note.Site site() {
        return wanted ? sites.get() : Note.Site.NONE;
    }

    /** Like {@link #site}, but skips the helper methods to which a caller has passed a text, such as SQL. */
    public Note.Site siteOfLiteral(String text) {
        Note.Site innermost = site();
        return innermost.location().isEmpty() ? innermost : literalSites.apply(text).orElse(innermost);
    }

    /** Records the innermost application line of an uncaught exception, if notes are enabled. */
    public void addThrow(Throwable thrown) {
        if (wanted) {
            throwSites.apply(thrown).ifPresent(site -> add(Note.Kind.THROW, Clause.NONE, "", site));
        }
    }

    /** Adds a note whose clause is known only at the end of the step. The supplier returns null to omit it. */
    public void addLazily(Supplier<@Nullable Note> note) {
        notes.add(note);
    }

    /**
     * Like {@link #addLazily}, but keeps only one note per step about an exception.
     *
     * @param replaces true to keep this note rather than an earlier one
     */
    public void addException(Throwable thrown, boolean replaces, Supplier<Note> note) {
        Predicate<Supplier<Note>> same = other -> other instanceof OfException known && known.thrown == thrown;
        List<Supplier<Note>> recent = notes.subList(Math.max(0, notes.size() - MAX_LOOKBACK), notes.size());
        if (replaces) {
            recent.removeIf(same);
        }
        if (recent.stream().noneMatch(same)) {
            notes.add(new OfException(thrown, note));
        }
    }

    /** Returns and clears the notes of the step that just ended. */
    public List<Note> take() {
        List<Note> taken = List.copyOf(notes).stream().map(Supplier::get).filter(Objects::nonNull).toList();
        notes.clear();
        return taken;
    }
}
