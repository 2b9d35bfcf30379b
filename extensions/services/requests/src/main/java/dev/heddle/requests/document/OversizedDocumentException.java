package dev.heddle.requests.document;

/** A YAML document whose aliases expand to far more data than any real one has. */
public final class OversizedDocumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    OversizedDocumentException() {
        super("it expands to too much data; remove its nested aliases");
    }
}
