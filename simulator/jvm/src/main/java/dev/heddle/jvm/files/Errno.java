package dev.heddle.jvm.files;

import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.world.disk.DiskException;
import dev.heddle.harness.world.log.Note;
import dev.heddle.harness.world.log.StepNotes;

/** File operation errors, with their Linux names, numbers and messages. */
public enum Errno {
    EACCES(13, "Permission denied"),
    EBADF(9, "Bad file descriptor"),
    EEXIST(17, "File exists"),
    EINVAL(22, "Invalid argument"),
    EIO(5, "Input/output error " + DiskException.INJECTED),
    EISDIR(21, "Is a directory"),
    ELOOP(40, "Too many levels of symbolic links"),
    ENAMETOOLONG(36, "File name too long"),
    ENOENT(2, "No such file or directory"),
    ENOSPC(28, "No space left on device " + DiskException.INJECTED),
    ENOTDIR(20, "Not a directory"),
    ENOTEMPTY(39, "Directory not empty"),
    ENOTSUP(95, "Operation not supported"),
    EPERM(1, "Operation not permitted");

    public final int numberOnLinux;
    public final String text;

    Errno(int numberOnLinux, String text) {
        this.numberOnLinux = numberOnLinux;
        this.text = text;
    }

    /** Throws this error if the condition holds. */
    public void raiseIf(boolean condition) throws ErrnoException {
        if (condition) {
            if (this == EIO || this == ENOSPC) {
                StepNotes.note(Note.Kind.SETBACK, () -> Clause.of("gets the disk error \"%s\"", text));
            }
            throw new ErrnoException(this);
        }
    }
}
