package dev.heddle.requests.httpfile;

import java.util.List;
import java.util.Optional;

/** The requests and assignments of a file in order, before their variables are linked. */
record ParsedFile(List<ParsedRequest> requests, List<Assignment> assignments) {
    /** A request with its first line, the name from its {@code @name} directive, and the text after its separator. */
    record ParsedRequest(FileLine line, Optional<String> name, String title, RequestTemplate template) {}
}
