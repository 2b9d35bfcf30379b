package dev.heddle.harness.support.text;

import dev.heddle.harness.support.secret.Secrets;
import java.util.ArrayList;
import java.util.List;
import java.util.function.UnaryOperator;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * A sentence fragment that keeps Heddle's wording separate from the application's values. Code branches on the type and
 * values, and calls {@link #words} only for output, so a template can be reworded without changing any behavior.
 *
 * @param template the wording, with {@code %s} for each argument
 * @param arguments nested clauses, {@code Long}s, and the string forms of all other values
 */
public record Clause(Type type, String template, List<Object> arguments) {
    public static final Clause NONE = of("");

    private static final String PLACEHOLDER = "%s";

    /**
     * The kinds of clause that the code distinguishes. A new clause needs its own type only if some rule depends on it.
     */
    public enum Type {
        OTHER,
        /** The one value that the enclosing clause is about, such as a record that was lost. */
        SUBJECT,
        /** The name of the field or local variable that the enclosing clause accesses. */
        VARIABLE,
        /** The phrase that names the connection on which a statement runs. */
        CONNECTION,
        /** The effect of an earlier clause. It has its own grammatical subject. */
        CONSEQUENCE,
        /** A message is sent. The last argument lists the receivers. */
        SEND,
        /** A value is replaced. The last argument lists the changes. */
        CHANGE,
        /** A node's view of a cluster member changes. The last argument lists the members. */
        OBSERVATION,
        /** A request or a reply is sent to or from a service that has no node. */
        SERVICE_REQUEST,
        SQL_REQUEST,
        /** A database runs a statement. */
        SQL_STATEMENT,
        /** A database runs a statement whose commit is a step of its own. */
        AUTOCOMMIT,
        /** A statement waits for a lock. */
        LOCK_WAIT,
        /** The names of the connections that a statement waits for. */
        LOCK_HOLDER,
        /** Code throws or catches an exception, or a database rejects a statement. */
        EXCEPTION,
        PREEMPTION,
        /** Library code uses an object that a preempted thread is in the middle of using. */
        CONFLICT,
        /** A session begins a request. */
        REQUEST,
        /** A singleton or an entity starts or stops. The argument is its name. */
        LIFECYCLE,
        /** The application runs a stream. The argument is the name of the stream's actor. */
        STREAM_START,
        /** An element stays in a stream's buffer. The argument is its text. */
        BUFFERED,
        /** A split-brain resolver decides. */
        DOWNING,
        /** The new status of a cluster member, as opposed to its reachability. The argument is that status. */
        MEMBER_STATUS,
        /** A node removes a member from its cluster. The argument is that member. */
        REMOVAL,
        REPLY,
        /** A message enters or leaves a stash. The argument is its text. */
        STASH,
        UNSTASH,
        DEAD_LETTER,
        FILE_WRITE,
        /** A persistent actor loads its snapshot or its events. */
        RECOVERY,
        /** A socket's timeout expires. */
        TIMEOUT,
        RESET_TIMEOUT,
        RESTART,
        STOP,
        /** A process exits with an error status. The argument is that status. */
        FAILED_EXIT,
        CALL,
        /** Something never happens after the step. */
        UNMET,
        SET_TIMER,
        /** A library sets or cancels a timer for a request. */
        LIBRARY_TIMER,
        /** A timer is cancelled or replaced. The argument is its text. */
        CANCEL_TIMER,
        /** The arguments are the request, the status and the body. */
        HTTP_RESPONSE,
        LOG;

        private boolean endsInList() {
            return this == SEND || this == CHANGE || this == OBSERVATION;
        }
    }

    /** Returns a plain clause, without a special {@link Type}. */
    public static Clause of(String template, Object... arguments) {
        return of(Type.OTHER, template, arguments);
    }

    /** Returns a clause. Its arguments are converted to strings immediately, before they can change. */
    public static Clause of(Type type, String template, Object... arguments) {
        List<Object> fixed = new ArrayList<>();
        for (Object argument : arguments) {
            fixed.add(argument instanceof Clause || argument instanceof Long ? argument : String.valueOf(argument));
        }
        return new Clause(type, template, List.copyOf(fixed));
    }

    /** Returns a clause that consists only of a value. */
    public static Clause value(Object value) {
        return of(PLACEHOLDER, value);
    }

    /** Marks a value as the {@linkplain Type#SUBJECT subject} of the clause that takes it as an argument. */
    public static Clause subject(Object value) {
        return of(Type.SUBJECT, PLACEHOLDER, value);
    }

    /** Marks a name as that of a {@linkplain Type#VARIABLE variable}. */
    public static Clause variable(String name) {
        return of(Type.VARIABLE, PLACEHOLDER, name);
    }

    public static Clause send(Object message, Object receiver) {
        return of(Type.SEND, "sends %s to %s", message, receiver);
    }

    /** Joins values or clauses with a separator. */
    public static Clause join(String separator, List<?> items) {
        return of(String.join(separator, items.stream().map(item -> PLACEHOLDER).toList()), items.toArray());
    }

    public boolean is(Type other) {
        return type == other;
    }

    public boolean isEmpty() {
        return template.isEmpty();
    }

    /** Returns this clause followed by a comma and an item, which extends the final list if there is one. */
    public Clause and(Object item) {
        if (!type.endsInList()) {
            return of(type, "%s, %s", this, item);
        }
        Object[] extended = arguments.toArray();
        extended[extended.length - 1] = of("%s, %s", last(), item);
        return of(type, template, extended);
    }

    /** Merges two clauses that differ only in their final lists. Returns null otherwise. */
    public @Nullable Clause mergedWith(Clause next) {
        int shared = arguments.size() - 1;
        return type.endsInList() && type == next.type && template.equals(next.template)
                && arguments.subList(0, shared).equals(next.arguments.subList(0, shared)) ? and(next.last()) : null;
    }

    private Object last() {
        return arguments.getLast();
    }

    /** Returns the values of this clause and of the nested ones. Secrets are not masked. */
    public List<String> values() {
        return arguments.stream().flatMap(argument -> argument instanceof Clause nested ? nested.values().stream()
                : Stream.of(argument.toString())).toList();
    }

    /** Returns the values that are marked as {@linkplain #subject subjects}. */
    public List<String> subjects() {
        return values(Type.SUBJECT);
    }

    /** Returns the values of the nested clauses of one type. */
    public List<String> values(Type wanted) {
        return type == wanted ? values() : arguments.stream().filter(Clause.class::isInstance)
                .flatMap(nested -> ((Clause) nested).values(wanted).stream()).toList();
    }

    /** Returns this clause without the nested clauses of one type. */
    public Clause without(Type unwanted) {
        if (type == unwanted) {
            return NONE;
        }
        return new Clause(type, template, arguments.stream()
                .map(argument -> argument instanceof Clause nested ? nested.without(unwanted) : argument).toList());
    }

    /** Returns this clause with a number after its {@linkplain #variable variable}, as in {@code count#2}. */
    public Clause numbered(int number) {
        if (type == Type.VARIABLE) {
            return variable(last() + "#" + number);
        }
        return new Clause(type, template, arguments.stream()
                .map(argument -> argument instanceof Clause nested ? nested.numbered(number) : argument).toList());
    }

    /** Renders the clause, with its secrets masked. */
    public String words() {
        return words(UnaryOperator.identity());
    }

    /** Renders the clause, with its secrets masked and a substitute name for each {@linkplain #subject subject}. */
    public String words(UnaryOperator<String> names) {
        return Secrets.mask(render(names));
    }

    private String render(UnaryOperator<String> names) {
        StringBuilder text = new StringBuilder();
        int copied = 0;
        for (Object argument : arguments) {
            int placeholder = template.indexOf(PLACEHOLDER, copied);
            text.append(template, copied, placeholder)
                    .append(argument instanceof Clause nested ? nested.render(names) : argument);
            copied = placeholder + PLACEHOLDER.length();
        }
        text.append(template, copied, template.length());
        return type == Type.SUBJECT ? names.apply(text.toString()) : text.toString();
    }

    @Override
    public String toString() {
        return words();
    }
}
