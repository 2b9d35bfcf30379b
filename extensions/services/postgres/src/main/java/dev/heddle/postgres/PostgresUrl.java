package dev.heddle.postgres;

import java.net.URLDecoder;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A JDBC, R2DBC or libpq connection URL.
 *
 * @param setup an empty database with the name and credentials from the URL
 */
public record PostgresUrl(String host, int port, DatabaseSetup setup) {
    private static final String DEFAULT_PORT = "5432";
    private static final Pattern FORM = Pattern.compile("(jdbc:|r2dbc:(pool:)?)?postgres(ql)?:"
            + "(//((?<user>[^:@/]*)(:(?<password>[^@/]*))?@)?(?<host>[\\w.-]*)(:(?<port>[0-9]{1,5}))?(/|(?=\\?|$)))?"
            + "(?<database>[^/?]*)(\\?(?<query>.*))?");

    /** @throws IllegalArgumentException if the URL has an unsupported format or multiple hosts */
    public static PostgresUrl parse(String url) {
        Matcher parts = FORM.matcher(url);
        if (!parts.matches()) {
            throw new IllegalArgumentException("invalid PostgreSQL URL '" + url + "'; expected a URL like"
                    + " jdbc:postgresql://db:5432/shop" + (url.contains(",") ? " (replicas are not simulated)" : ""));
        }
        String user = part(parts, "user", "");
        DatabaseSetup setup = DatabaseSetup.of(part(parts, "database", user.isEmpty() ? Postmaster.ADMIN : user));
        return new PostgresUrl(part(parts, "host", "localhost"), Integer.parseInt(part(parts, "port", DEFAULT_PORT)),
                setup.withOwner(new DatabaseSetup.Credentials(user, part(parts, "password", ""))));
    }

    /** Returns a part of the URL, or else the parameter of the same name, or else a default. */
    private static String part(Matcher parts, String name, String otherwise) {
        Stream<String> parameters = Stream.of(Objects.toString(parts.group("query"), "").split("&"))
                .filter(pair -> pair.startsWith(name + "=")).map(pair -> pair.substring(name.length() + 1));
        return Stream
                .concat(Stream.ofNullable(parts.group(name)).map(literal -> literal.replace("+", "%2B")), parameters)
                .filter(value -> !value.isEmpty())
                .map(value -> URLDecoder.decode(value, StandardCharsets.UTF_8)).findFirst().orElse(otherwise);
    }
}
