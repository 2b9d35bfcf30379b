package dev.heddle.requests.httpfile;

import java.util.List;

/**
 * A piece of a URL, a header, a body or a variable's value. The parsers produce {@link Unlinked} terms among others,
 * and {@link VariableLinker} replaces these with what they refer to.
 */
sealed interface Term {
    /** Text that stands for itself. */
    record Verbatim(String text) implements Term {}

    /** The value of a variable that never changes. */
    record ConstantValue(String name, String text) implements Term {}

    /**
     * A random value or a time.
     *
     * @param key distinguishes this occurrence from the others that are drawn from the same seed
     */
    record Dynamic(String name, DynamicValue value, Lifetime lifetime, long key) implements Term {}

    /**
     * A value from the exchange of an earlier request.
     *
     * @param request the index of that request in the file
     */
    record CapturedValue(int request, ExchangeValue value) implements Term {}

    /** A variable that is not constant. Its value is the first alternative for which nothing is missing. */
    record Varying(String name, List<List<Term>> alternatives) implements Term {}

    /** The percent-encoded value of a variable, written as <code>{{%name}}</code>. */
    record Encoded(String name, List<Term> value) implements Term {}

    /** The span for which a dynamic value stays the same. */
    enum Lifetime {
        REQUEST, CLIENT
    }

    /** A term that does not occur in a finished request. */
    sealed interface Unlinked extends Term {}

    /** The text between double braces. */
    record Reference(String name, FileLine line) implements Unlinked {}

    /** A reference that is plain text unless the variable exists. Only IntelliJ has variables in {@code < file}. */
    record PossibleReference(Reference reference) implements Unlinked {}

    /** A value that only running a script could compute. It is an error if a request uses it. */
    record Computed(FileLine line) implements Unlinked {}
}
