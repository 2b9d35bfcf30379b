package dev.heddle.requests.httpfile;

import java.util.ArrayList;
import java.util.List;

/** The parts of a request, with variables. */
record RequestTemplate(String method, List<Term> url, List<HeaderTemplate> headers, List<Term> body) {
    /** A header whose value has variables. */
    record HeaderTemplate(String name, List<Term> value) {}

    /** Returns the terms of the URL, the headers and the body. */
    List<Term> terms() {
        List<Term> all = new ArrayList<>(url);
        headers.forEach(header -> all.addAll(header.value()));
        all.addAll(body);
        return all;
    }
}
