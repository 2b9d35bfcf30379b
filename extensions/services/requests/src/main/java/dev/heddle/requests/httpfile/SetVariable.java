package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.ExchangeValue.InBody;
import dev.heddle.requests.httpfile.ExchangeValue.InHeader;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import java.util.List;

/** A variable that a script sets after a reply, as a draft of a request file needs to know it. */
public sealed interface SetVariable {
    String name();

    /** @param path the names of members and the indexes of items */
    record FromBody(String name, List<String> path) implements SetVariable {}

    record FromHeader(String name, String header) implements SetVariable {}

    /** A variable with any other value. */
    record Otherwise(String name) implements SetVariable {}

    /** Returns the variables in the order of the text, also those in loops and callbacks. Defaults are ignored. */
    static List<SetVariable> allIn(String script) {
        return ScriptReader.readLeniently(script).stream().filter(Assignment::isGlobal)
                .map(assignment -> of(assignment.name(), assignment.value())).toList();
    }

    private static SetVariable of(String name, List<Term> value) {
        if (value.size() != 1) {
            return new Otherwise(name);
        }
        return switch (value.getFirst()) {
            case CapturedValue(_, InBody body) -> new FromBody(name, body.path().steps());
            case CapturedValue(_, InHeader header) -> new FromHeader(name, header.name());
            default -> new Otherwise(name);
        };
    }
}
