package dev.heddle.jvm.files;

/** A failed file operation. Callers translate it into the exception that the JDK would throw. */
public final class ErrnoException extends Exception {
    public final Errno errno;

    public ErrnoException(Errno errno) {
        super(errno.text, null, false, false);
        this.errno = errno;
    }
}
