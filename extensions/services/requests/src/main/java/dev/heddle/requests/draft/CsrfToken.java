package dev.heddle.requests.draft;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.ReplyCapture.Guess;
import dev.heddle.requests.draft.RequestDraft.SeenReply;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A token against cross-site request forgery that a reply hands out.
 *
 * @param expression the token in IntelliJ's syntax
 * @param header the header in which the token is usually sent back
 * @param isInBody false if any reply to a new client is likely to have the token
 */
record CsrfToken(String expression, String header, boolean isInBody) {
    private static final String NAME = "[\\w-]{0,20}(?i:[cx]srf)[\\w-]{0,20}";
    private static final Pattern COOKIE = Pattern.compile("(?m)^(" + NAME + ")=[^;\\s]");
    private static final Pattern FIELD = Pattern.compile("name=[\"'](" + NAME + ")[\"']");
    private static final String DEFAULT_HEADER = "X-CSRF-TOKEN";
    /** The cookie with which Spring and Angular expect {@link #XSRF_HEADER}. */
    private static final String XSRF_COOKIE = "XSRF-TOKEN";
    private static final String XSRF_HEADER = "X-XSRF-TOKEN";

    /** Returns the token of a reply. The body comes first, because Spring accepts only the masked token from there. */
    static Optional<CsrfToken> in(SeenReply reply) {
        Optional<String> cookie = firstName(COOKIE, reply.header("Set-Cookie"));
        String header = cookie.filter(XSRF_COOKIE::equals).isPresent() ? XSRF_HEADER : DEFAULT_HEADER;
        return inJson(DataTree.ofBody(reply.body()), header).or(() -> inPage(reply.body(), header))
                .or(() -> inHeader(reply)).or(() -> cookie.map(name -> ofCookie(name, header)));
    }

    private static Optional<CsrfToken> inJson(DataTree body, String header) {
        // Spring's own object names its header.
        if (body.get("headerName").text().matches(NAME) && body.has("token")) {
            return Optional.of(new CsrfToken(ReplyCapture.BODY + ".token", body.get("headerName").text(), true));
        }
        return new Guess(List.of("_?[cx]srf[_-]?(token)?"), "").findIn(body)
                .map(path -> new CsrfToken(ReplyCapture.ofMember(path), header, true));
    }

    /** Finds a form's hidden field, or a {@code meta} element. */
    private static Optional<CsrfToken> inPage(String body, String header) {
        Optional<String> field = FIELD.matcher(body).results().map(found -> found.group(1))
                .filter(name -> !name.matches("(?i).*(header|param).*")).findFirst();
        if (field.isEmpty()) {
            return Optional.empty();
        }
        String name = "name=[\"']" + field.get() + "[\"']";
        String value = "(?:value|content)=[\"']([^\"']+)";
        return List.of(name + "[^>]*?" + value, value + "[^>]*?" + name).stream()
                .filter(regex -> Pattern.compile(regex).matcher(body).find()).findFirst()
                .map(regex -> new CsrfToken(matchIn(ReplyCapture.BODY, regex), header, true));
    }

    private static Optional<CsrfToken> inHeader(SeenReply reply) {
        return reply.headers().keySet().stream().filter(name -> name.matches(NAME))
                .filter(name -> name.matches("(?i).*(srf|token)")).sorted().findFirst()
                .map(name -> new CsrfToken("response.headers.valueOf(\"" + name + "\")", name, false));
    }

    private static CsrfToken ofCookie(String name, String header) {
        return new CsrfToken(matchIn("response.headers.valuesOf(\"Set-Cookie\").join()", name + "=([^;,\\s]+)"), header,
                false);
    }

    private static String matchIn(String text, String regex) {
        return text + ".match(/" + regex + "/)[1]";
    }

    private static Optional<String> firstName(Pattern pattern, String text) {
        return pattern.matcher(text).results().findFirst().map(found -> found.group(1));
    }
}
