package dev.heddle.requests.httpfile;

import java.util.List;

/**
 * A definition of a variable, by a line such as {@code @name = value} or by a script.
 *
 * @param request the index of the request to which a script belongs, or of the request that follows the line
 */
record Assignment(String name, List<Term> value, AssignmentKind kind, int request) {
    /** The ways to define a variable. */
    enum AssignmentKind {
        FILE, REQUEST, GLOBAL_BEFORE_REQUEST, GLOBAL_AFTER_REPLY
    }

    boolean isGlobal() {
        return kind == AssignmentKind.GLOBAL_BEFORE_REQUEST || kind == AssignmentKind.GLOBAL_AFTER_REPLY;
    }
}
