package dev.heddle.requests.httpfile;

/** The result of filling in the variables of a request. */
public sealed interface Resolution permits Resolution.Missing, ResolvedRequest {
    /**
     * A request that cannot be sent, because no reply has supplied one of its values.
     *
     * @param variable the variable as a label shows it, without braces, such as {@code wallet.id}
     */
    record Missing(String variable) implements Resolution {}
}
