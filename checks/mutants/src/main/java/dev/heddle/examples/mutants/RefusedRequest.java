package dev.heddle.examples.mutants;

/** An exception that ends a request with a client error. */
final class RefusedRequest extends RuntimeException {
    private static final long serialVersionUID = 1;

    private final int status;

    RefusedRequest(int status, String reason) {
        super(reason);
        this.status = status;
    }

    WebReply reply() {
        return WebReply.text(status, getMessage());
    }
}
