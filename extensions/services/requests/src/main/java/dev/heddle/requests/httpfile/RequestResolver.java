package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.RequestTemplate.HeaderTemplate;
import dev.heddle.requests.httpfile.Term.CapturedValue;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Encoded;
import dev.heddle.requests.httpfile.Term.Varying;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/** The conversion of one linked template into the request that an editor would send. */
final class RequestResolver {
    private static final String AUTHORIZATION = "Authorization";

    private final Map<CapturedValue, String> captured;
    private final Function<Dynamic, String> dynamicValues;
    private final List<String> uniqueValues = new ArrayList<>();

    RequestResolver(Map<CapturedValue, String> captured, Function<Dynamic, String> dynamicValues) {
        this.captured = captured;
        this.dynamicValues = dynamicValues;
    }

    Resolution resolve(RequestTemplate template) {
        Optional<Term> missing = template.terms().stream().filter(term -> !isKnown(term)).findFirst();
        if (missing.isPresent()) {
            return new Resolution.Missing(TermLists.show(List.of(missing.get())).replaceAll("^\\{\\{%?|}}$", ""));
        }
        RequestUrl url = RequestUrl.parse(text(template.url()));
        Map<String, String> headers = headers(template.headers());
        if (!url.userInfo().isEmpty()) {
            headers.putIfAbsent(spelling(AUTHORIZATION, headers), authorization("Basic " + url.userInfo()));
        }
        String contentType = headers.getOrDefault(spelling("Content-Type", headers), "");
        String body = formatted(text(template.body()), contentType.toLowerCase(Locale.ROOT));
        return new ResolvedRequest(template.method(), RequestUrl.encodeIllegal(url.target()), headers, body,
                uniqueValues);
    }

    private Map<String, String> headers(List<HeaderTemplate> templates) {
        Map<String, String> headers = new LinkedHashMap<>();
        for (HeaderTemplate header : templates) {
            String name = header.name();
            // The sender knows the real host and length.
            if (name.equalsIgnoreCase("Host") || name.equalsIgnoreCase("Content-Length")) {
                continue;
            }
            String value = text(header.value()).replaceAll("[\\r\\n]+", " ").strip();
            String separator = name.equalsIgnoreCase("Cookie") ? "; " : ", ";
            headers.merge(spelling(name, headers), name.equalsIgnoreCase(AUTHORIZATION) ? authorization(value) : value,
                    (first, second) -> first.equals(second) ? first : first + separator + second);
        }
        return headers;
    }

    /** Returns the spelling that a header's name already has among the headers, or else the name. */
    private static String spelling(String name, Map<String, String> headers) {
        return headers.keySet().stream().filter(name::equalsIgnoreCase).findFirst().orElse(name);
    }

    private static String authorization(String value) {
        return BasicLogin.parse(value).map(login -> "Basic " + login.encoded()).orElse(value);
    }

    private static String formatted(String body, String contentType) {
        if (body.isEmpty()) {
            return body;
        }
        if (contentType.startsWith("application/x-www-form-urlencoded")) {
            return RequestUrl.encodeIllegal(body.strip().replaceAll("(?:(?<!\\s)\\s++)?([&=])\\s*+", "$1"));
        }
        if (contentType.startsWith("multipart/")) {
            return body.replaceAll("\\r?\\n", "\r\n") + "\r\n";
        }
        return contentType.startsWith("application/x-ndjson") ? body.stripTrailing() + "\n" : body;
    }

    private boolean isKnown(Term term) {
        if (term instanceof Varying varying) {
            return firstKnown(varying).isPresent();
        }
        if (term instanceof Encoded encoded) {
            return encoded.value().stream().allMatch(this::isKnown);
        }
        return !(term instanceof CapturedValue) || captured.containsKey(term);
    }

    private Optional<List<Term>> firstKnown(Varying varying) {
        return varying.alternatives().stream().filter(terms -> terms.stream().allMatch(this::isKnown)).findFirst();
    }

    private String text(List<Term> terms) {
        StringBuilder text = new StringBuilder();
        terms.forEach(term -> text.append(text(term)));
        return text.toString();
    }

    private String text(Term term) {
        if (term instanceof Varying varying) {
            return text(firstKnown(varying).orElseThrow());
        }
        if (term instanceof Encoded encoded) {
            return RequestUrl.encodeComponent(text(encoded.value()));
        }
        if (term instanceof Dynamic dynamic) {
            String value = dynamicValues.apply(dynamic);
            uniqueValues.add(value);
            return value;
        }
        return term instanceof CapturedValue ? captured.get(term) : TermLists.show(List.of(term));
    }
}
