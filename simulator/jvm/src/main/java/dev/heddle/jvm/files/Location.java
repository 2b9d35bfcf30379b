package dev.heddle.jvm.files;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;
import java.nio.charset.StandardCharsets;
import java.nio.file.StandardWatchEventKinds;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Stream;

/**
 * The location that a path resolves to: a name in a directory.
 *
 * @param inode the file with that name, or null if there is none
 */
public record Location(Directory directory, String name, Inode inode) {
    private static final int MAX_LINKS = 40;
    private static final int MAX_NAME_BYTES = 255;

    /**
     * Resolves a path.
     *
     * @param start the directory from which the path is resolved, even if it is absolute
     * @param follow true if a symbolic link at the end of the path is followed too
     */
    static Location of(Directory root, Directory start, String path, boolean follow) throws ErrnoException {
        Deque<String> names = new ArrayDeque<>(namesOf(path));
        Location at = new Location(start, ".", start);
        for (int links = 0; !names.isEmpty();) {
            Directory directory = at.asDirectory();
            String name = names.remove();
            Errno.EACCES.raiseIf(!directory.allows(Inode.EXECUTE));
            Errno.ENAMETOOLONG.raiseIf(name.getBytes(StandardCharsets.UTF_8).length > MAX_NAME_BYTES);
            at = new Location(directory, name, directory.get(name));
            if (at.inode instanceof SymbolicLink link && (follow || !names.isEmpty())) {
                Errno.ELOOP.raiseIf(++links > MAX_LINKS);
                new ArrayDeque<>(namesOf(link.target)).descendingIterator().forEachRemaining(names::addFirst);
                Directory base = link.target.startsWith("/") ? root : directory;
                at = new Location(base, ".", base);
            }
        }
        return at;
    }

    private static List<String> namesOf(String path) {
        return Stream.of(path.split("/")).filter(name -> !name.isEmpty()).toList();
    }

    /** Returns the file, which must exist. */
    public Inode existing() throws ErrnoException {
        Errno.ENOENT.raiseIf(inode == null);
        return inode;
    }

    /** Returns the file, which must be a directory. */
    public Directory asDirectory() throws ErrnoException {
        Errno.ENOTDIR.raiseIf(!(existing() instanceof Directory));
        return (Directory) inode;
    }

    /** Returns the absolute path without symbolic links. */
    public String realPath() {
        return inode instanceof Directory own ? own.path() : directory.pathOf(name);
    }

    /** Notifies the directory's watchers that the file has changed, unless the file no longer has this name. */
    public void modified() {
        if (!directory.watchers.isEmpty() && directory.get(name) == inode) {
            directory.tellWatchers(StandardWatchEventKinds.ENTRY_MODIFY, name);
        }
    }

    /** Throws unless an entry with this name may be added or removed. */
    void requireChangeable() throws ErrnoException {
        Errno.EINVAL.raiseIf(name.equals(".") || name.equals(".."));
        Errno.ENOENT.raiseIf(directory.links == 0);
        Errno.EACCES.raiseIf(!directory.allows(Inode.WRITE));
    }

    /** Records an action for the explanation. The template has a {@code %s} for the path. */
    void note(String template) {
        note(path -> Clause.of(template, path));
    }

    void note(Function<String, Clause> ofPath) {
        StepNotes notes = StepNotes.current();
        if (notes != null && !isPrivateToLibrary(notes)) {
            notes.add(Note.Kind.ACTION, ofPath.apply(shownPath()), shownPath());
        }
    }

    /** Like {@link #note(Function)}, for a change of the file's contents. */
    void noteWrite(Function<String, Clause> ofPath) {
        note(ofPath);
        if (StepNotes.current() != null) {
            noteWriter(ofPath.apply("it"), shownPath());
        }
    }

    /** Records the methods through which a library changes a file. */
    static void noteWriter(Clause action, String path) {
        StepNotes notes = StepNotes.current();
        if (notes != null && notes.isInLibrary()) {
            notes.addWriter(action, path);
        }
    }

    /** Records that the process may read the file, without adding to the description of the step. */
    void noteSilentUse() {
        StepNotes notes = StepNotes.current();
        if (notes != null) {
            notes.add(Note.Kind.LINE, Clause.NONE, shownPath(), Note.Site.NONE);
        }
    }

    /** Returns true if a library uses a system file, or a temporary file such as a copy of its native code. */
    private boolean isPrivateToLibrary(StepNotes notes) {
        return shownPath().matches("/(tmp/[^/]*|(proc|sys|etc|dev)/.*)") && notes.isInLibrary();
    }

    /** Records the outcome of a lookup by which the application tests whether a file exists. */
    void noteIfTested() {
        StepNotes notes = StepNotes.current();
        if (notes != null && (notes.site().callee().matches("exists|notExists|is(Directory|RegularFile|File)")
                || (inode != null && notes.site().callee().equals("createNewFile")))) {
            note(inode == null ? "finds that %s does not exist" : "finds that %s exists");
        }
    }

    String shownPath() {
        return SimulatedFileSystem.shown(realPath());
    }
}
