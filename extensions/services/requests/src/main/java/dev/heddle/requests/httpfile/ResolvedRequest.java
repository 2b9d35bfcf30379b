package dev.heddle.requests.httpfile;

import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * A request that is ready to be sent.
 *
 * @param target the path and query, percent-encoded
 * @param headers the headers in the file's order, without {@code Host} and {@code Content-Length}
 * @param uniqueValues the random values and times in the request, in order, including those from file variables
 */
public record ResolvedRequest(String method, String target, Map<String, String> headers, String body,
        List<String> uniqueValues) implements Resolution {
    public ResolvedRequest {
        headers = Collections.unmodifiableMap(new LinkedHashMap<>(headers));
        uniqueValues = List.copyOf(uniqueValues);
    }
}
