package dev.heddle.cli.init.document;

/** A document whose aliases or references expand to far more data than any real one has. */
public final class OversizedDocumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public OversizedDocumentException() {
        super("it expands to too much data; remove its nested aliases or references");
    }
}
