package dev.heddle.requests.httpfile;

import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The credentials of Basic authentication, which both editors accept in plain text. */
record BasicLogin(String user, String password) {
    private static final Pattern PLAIN = Pattern.compile("(?i)Basic\\s+([^\\s:]+)(?::|\\s+)(.*)");

    /** Parses {@code Basic user password} and {@code Basic user:password}. Returns nothing for any other value. */
    static Optional<BasicLogin> parse(String authorization) {
        Matcher plain = PLAIN.matcher(authorization.strip());
        return plain.matches() ? Optional.of(new BasicLogin(plain.group(1), plain.group(2))) : Optional.empty();
    }

    String encoded() {
        return Base64.getEncoder().encodeToString((user + ":" + password).getBytes(StandardCharsets.UTF_8));
    }
}
