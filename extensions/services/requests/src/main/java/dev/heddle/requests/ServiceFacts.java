package dev.heddle.requests;

import java.util.Optional;

/** The facts about a service that a {@link RequestSearch} needs. */
public interface ServiceFacts {
    ModuleFiles files();

    /** Returns true if the service has a library whose artifact id matches a regular expression. */
    boolean uses(String artifact);

    /** Returns the first value in the configuration whose path matches a regular expression, ignoring case. */
    Optional<String> setting(String path);
}
