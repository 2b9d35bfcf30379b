package dev.heddle.requests.httpfile;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The parts of a URL whose scheme and host are optional. An absent part is empty, or 0.
 *
 * @param userInfo the text before an {@code @}, such as {@code user:password}
 * @param target the path and query, which start with a slash
 */
record RequestUrl(String userInfo, String host, int port, String target) {
    private static final Pattern PARTS = Pattern.compile("(?is)\\s*(?:https?://)?(?:(?<user>[^/?#]*)@)?"
            + "(?<host>\\[[^]/]*]|[^/?#:]*)(?::(?<port>[^/?#]*))?(?<target>[^#]*).*");
    private static final Pattern ILLEGAL = Pattern.compile("%(?!\\p{XDigit}{2})|[^\\w.~!$&'()*+,;=:@/?%-]+");
    private static final Pattern RESERVED = Pattern.compile("[^\\w.~-]+");
    private static final HexFormat PERCENT_ENCODING = HexFormat.of().withPrefix("%").withUpperCase();

    static RequestUrl parse(String url) {
        Matcher parts = PARTS.matcher(url);
        if (!parts.matches()) {
            throw new IllegalStateException("every part of a URL is optional, so any text must match");
        }
        String port = groupOrEmpty(parts, "port").strip();
        String target = parts.group("target").strip();
        return new RequestUrl(groupOrEmpty(parts, "user"), parts.group("host").strip(),
                port.matches("\\d{1,5}") ? Integer.parseInt(port) : 0, target.startsWith("/") ? target : "/" + target);
    }

    private static String groupOrEmpty(Matcher parts, String group) {
        return parts.group(group) == null ? "" : parts.group(group);
    }

    /** Encodes the characters that must not occur in a path or query. Leaves existing escapes alone. */
    static String encodeIllegal(String text) {
        return encode(ILLEGAL, text);
    }

    /** Encodes all characters that have a meaning in a URL. */
    static String encodeComponent(String text) {
        return encode(RESERVED, text);
    }

    private static String encode(Pattern characters, String text) {
        return characters.matcher(text)
                .replaceAll(run -> PERCENT_ENCODING.formatHex(run.group().getBytes(StandardCharsets.UTF_8)));
    }
}
