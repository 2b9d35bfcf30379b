package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.requests.httpfile.RequestTemplate.HeaderTemplate;
import dev.heddle.requests.httpfile.Term.ConstantValue;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * The secrets that the requests of a file use. A secret is masked wherever it occurs, so a short or common value counts
 * only if its name says that it is a secret.
 */
final class FileSecrets {
    private static final Pattern CREDENTIAL_NAME = Pattern.compile(
            "(?i)authoriz|authentic|auth(?!or)|cookie|token|jwt|(api|access|subscription)[-_]?key|session|secret");
    private static final Pattern PROTOCOL_TOKEN_NAME = Pattern.compile("(?i)idempoten|page|next|continuation|cursor");
    private static final Pattern ADDRESS_NAME = Pattern.compile("(?i).*(host|hostname|port|scheme|protocol)");
    private static final Pattern COMMON_VALUE =
            Pattern.compile("(?s).{0,3}|\\d{1,5}|true|false|https?://[^@?]*|localhost(:\\d+)?");
    private static final Pattern URL_VALUE = Pattern.compile("(?<==)[^&]+|[^/?&=]+");
    /** Matches the scheme before credentials. A single word is the credential itself, unless it is "Bearer". */
    private static final Pattern SCHEME = Pattern.compile("^[A-Za-z]+(\\s+|$)(?<=\\s|Bearer)");

    /** The length from which a value is unlikely to occur by chance. */
    private static final int DISTINCTIVE_LENGTH = 8;

    private final Set<String> values = new LinkedHashSet<>();

    /** Returns true for the name of a header or query parameter that identifies the client. */
    static boolean isCredential(String name) {
        return CREDENTIAL_NAME.matcher(name).find() && !PROTOCOL_TOKEN_NAME.matcher(name).find();
    }

    void addVariable(String name, String value) {
        if (Secrets.isSecret(name, value)) {
            add(value);
        }
    }

    /** Adds a value from a place that is kept out of version control. */
    void addPrivate(String name, String value) {
        addVariable(name, value);
        if (!ADDRESS_NAME.matcher(name).matches() && !COMMON_VALUE.matcher(value).matches()) {
            add(value);
        }
    }

    /** Adds the constant credentials in the URL and the headers of a linked request. */
    void addRequest(RequestTemplate request) {
        RequestUrl url = RequestUrl.parse(TermLists.show(request.url()));
        addAuthorization("Basic " + url.userInfo());
        addPairs(url.target().replaceFirst("[^?]*\\??", ""), "&");
        for (HeaderTemplate header : request.headers()) {
            String value = TermLists.show(header.value());
            if (header.name().matches("(?i)(Proxy-)?Authorization")) {
                addAuthorization(value);
            } else if (header.name().equalsIgnoreCase("Cookie")) {
                addCookies(value);
            } else {
                addNamed(header.name(), value);
            }
        }
    }

    private void addAuthorization(String value) {
        Optional<BasicLogin> login = BasicLogin.parse(value);
        if (login.isEmpty()) {
            add(SCHEME.matcher(value).replaceFirst(""));
            return;
        }
        add(login.get().password());
        if (!value.contains("{{")) {
            add(login.get().encoded());
        }
    }

    private void addCookies(String cookies) {
        addPairs(cookies, ";");
        for (String cookie : cookies.split(";")) {
            addNamed("Cookie", cookie.substring(cookie.indexOf('=') + 1).strip());
        }
    }

    private void addPairs(String pairs, String separator) {
        for (String pair : pairs.split(separator)) {
            String[] nameAndValue = pair.strip().split("=", 2);
            if (nameAndValue.length == 2) {
                addNamed(nameAndValue[0], nameAndValue[1]);
            }
        }
    }

    private void addNamed(String name, String value) {
        addVariable(name, value);
        if (isCredential(name) && value.length() >= DISTINCTIVE_LENGTH) {
            add(value);
        }
    }

    void add(String value) {
        if (!value.isBlank() && !value.contains("{{")) {
            values.add(value);
        }
    }

    boolean contains(String value) {
        return values.contains(value);
    }

    /** Returns true if one of the terms is a variable whose value is a secret. */
    boolean occurIn(List<Term> terms) {
        return TermLists.find(ConstantValue.class, terms).stream().map(ConstantValue::text).anyMatch(values::contains);
    }

    /** Masks the segments and parameter values of a URL that are secrets. */
    String mask(String url) {
        return Secrets.mask(URL_VALUE.matcher(url).replaceAll(part -> {
            boolean isSecret = part.group().length() >= DISTINCTIVE_LENGTH && contains(part.group());
            return isSecret ? Secrets.MASKED : "$0";
        }));
    }

    List<String> toList() {
        return List.copyOf(values);
    }
}
