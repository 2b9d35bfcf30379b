package dev.heddle.requests.document;

/** A document that is nested far more deeply than any real one, or whose YAML aliases expand to far more data. */
public final class OversizedDocumentException extends IllegalArgumentException {
    private static final long serialVersionUID = 1L;

    public OversizedDocumentException(String message, Throwable cause) {
        super(message, cause);
    }
}
