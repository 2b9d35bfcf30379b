package dev.heddle.examples.mutants;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** An HTTP request, with the parts of its path that match the asterisks of its route. */
record WebRequest(MatchResult path, String body) {
    /** Returns the part of the path at the 1-based asterisk. */
    String part(int asterisk) {
        return path.group(asterisk);
    }

    long id() {
        return Long.parseLong(part(1));
    }

    UUID uuid() {
        return UUID.fromString(part(1));
    }

    /** Returns a field of a form, or of a flat JSON object without escapes. */
    String field(String name) {
        if (body.startsWith("{")) {
            return find(name, "\"" + name + "\"\\s*:\\s*\"?((?<=\")[^\"]*|-?\\d+)");
        }
        return URLDecoder.decode(find(name, "(?:^|&)" + name + "=([^&\\s]*)"), StandardCharsets.UTF_8);
    }

    long positive(String name) {
        long number = Long.parseLong(field(name));
        if (number <= 0) {
            throw new RefusedRequest(400, name + " must be positive");
        }
        return number;
    }

    private String find(String name, String pattern) {
        Matcher matcher = Pattern.compile(pattern).matcher(body);
        if (!matcher.find()) {
            throw new RefusedRequest(400, "missing field " + name);
        }
        return matcher.group(1);
    }
}
