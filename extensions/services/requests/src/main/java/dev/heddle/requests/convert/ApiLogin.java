package dev.heddle.requests.convert;

import dev.heddle.requests.convert.OpenApiDocument.ApiOperation;
import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.Placeholders;
import dev.heddle.requests.draft.ReplyCapture;
import dev.heddle.requests.draft.UrlPath;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The operations with which a client gets credentials, and the way in which it sends them. */
record ApiLogin(OpenApiDocument document, Optional<ApiOperation> registration, Optional<ApiOperation> login) {
    static final String TOKEN = "token";

    private static final ReplyCapture.Guess PASSWORD = new ReplyCapture.Guess(List.of("pass(word|wd)?|pwd"), "");
    /** Matches a description such as "Token xxx.yyy.zzz" or "JWT {token}". */
    private static final Pattern PREFIX = Pattern.compile("\\b(Token|JWT)\\s+(xx|[<{\\[]|ey|jwt\\.)");

    static ApiLogin of(OpenApiDocument document) {
        List<ApiOperation> posts = document.operations().stream()
                .filter(operation -> operation.has("POST") && !operation.path().hasValues()).toList();
        List<ApiOperation> withPassword = posts.stream().filter(operation -> hasPassword(document, operation)).toList();
        Optional<ApiOperation> login = firstAt(UrlPath::isLogin, withPassword);
        Optional<ApiOperation> registration =
                firstAt(UrlPath::isRegistration, withPassword).or(() -> firstAt(UrlPath::mayCreate, withPassword));
        return new ApiLogin(document, registration, login);
    }

    private static Optional<ApiOperation> firstAt(Predicate<UrlPath> wanted, List<ApiOperation> operations) {
        return operations.stream().filter(operation -> wanted.test(operation.path())).findFirst();
    }

    static boolean hasPassword(OpenApiDocument document, ApiOperation operation) {
        boolean isInBody =
                document.body(operation).flatMap(body -> PASSWORD.findIn(document.outline(body.getValue())))
                        .isPresent();
        return isInBody || operation.parameter("password").exists();
    }

    boolean isPart(ApiOperation operation) {
        return registration.equals(Optional.of(operation)) || login.equals(Optional.of(operation));
    }

    /** Returns the operation whose reply has the token. */
    Optional<ApiOperation> issuer() {
        return login.or(() -> registration);
    }

    /** Returns the variable for a member with a user's name, address or password. */
    static Optional<String> credential(String member) {
        String name = member.toLowerCase(Locale.ROOT).replace("_", "");
        if (name.contains("password")) {
            return Optional.of("password");
        }
        if (name.matches("(user)?email(address)?")) {
            return Optional.of("email");
        }
        return name.matches("username.*|login|emailorusername|identifier") ? Optional.of("username") : Optional.empty();
    }

    /** Returns the header that authorizes an operation. It is also sent if the operation may do without it. */
    Optional<String> header(ApiOperation operation) {
        if (isPart(operation)) {
            return Optional.empty();
        }
        DataTree schemes = document.root().get("components").get("securitySchemes");
        DataTree required = operation.details().get("security").or(document.root().get("security")).firstItem();
        Optional<DataTree> named = required.members().keySet().stream().map(schemes::get).findFirst();
        if (named.isPresent()) {
            return header(document.follow(named.get()));
        }
        if (login.isEmpty()) {
            return Optional.empty();
        }
        Optional<DataTree> declared = schemes.members().values().stream().findFirst();
        if (declared.isPresent()) {
            return header(document.follow(declared.get()));
        }
        // A generated document often lacks the scheme that a filter enforces.
        return Optional.of("Authorization: Bearer " + Placeholders.of(TOKEN));
    }

    private static Optional<String> header(DataTree scheme) {
        if (scheme.get("scheme").text().equalsIgnoreCase("basic")) {
            return Optional.of("Authorization: Basic {{username}} {{password}}");
        }
        boolean isKey = scheme.get("type").text().equals("apiKey");
        if (isKey && !scheme.get("in").text().equals("header")) {
            return Optional.empty();
        }
        if (isKey && !scheme.get("name").text().equalsIgnoreCase("Authorization")) {
            return Optional.of(scheme.get("name").text() + ": " + Placeholders.of(TOKEN));
        }
        Matcher described = PREFIX.matcher(scheme.get("description").text());
        String prefix = isKey && described.find() ? described.group(1) : "Bearer";
        return Optional.of("Authorization: " + prefix + " " + Placeholders.of(TOKEN));
    }
}
