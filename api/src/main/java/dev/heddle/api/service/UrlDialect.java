package dev.heddle.api.service;

import dev.heddle.api.internal.SharedDatabases.SqlDialect;
import dev.heddle.api.internal.SharedDatabases.TransactionRules;
import java.time.Duration;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The kinds of JDBC URL that an {@link H2Database} can serve. */
enum UrlDialect implements SqlDialect {

    H2("jdbc:h2:mem:") {
        @Override
        String address(String url) {
            return url.split(";", 2)[0];
        }

        @Override
        Map<String, String> settings(String url) {
            Map<String, String> settings = new LinkedHashMap<>();
            Stream.of(url.split("(?<!\\\\);")).map(setting -> setting.split("=", 2)).filter(pair -> pair.length == 2)
                    .forEach(pair -> settings.put(pair[0].toUpperCase(Locale.ROOT), pair[1]));
            return settings;
        }

        @Override
        public Optional<String> product() {
            return Optional.empty();
        }

        @Override
        public String translate(String sql) {
            return sql;
        }
    },

    POSTGRESQL("jdbc:postgresql:") {
        @Override
        String address(String url) {
            return url.split("\\?", 2)[0].replace(":5432/", "/");
        }

        @Override
        Map<String, String> settings(String url) {
            // PostgreSQL waits for a lock without a limit. H2 needs one, because it does not detect all deadlocks.
            Map<String, String> settings = H2.settings("MODE=PostgreSQL;DATABASE_TO_LOWER=TRUE;LOCK_TIMEOUT=300000"
                    + ";DEFAULT_NULL_ORDERING=HIGH;NON_KEYWORDS=KEY,VALUE");
            Matcher schema = CURRENT_SCHEMA.matcher(url);
            if (schema.find()) {
                settings.put("INIT", "CREATE SCHEMA IF NOT EXISTS %1$s\\;SET SCHEMA %1$s".formatted(schema.group(1)));
            }
            return settings;
        }

        @Override
        public Optional<String> product() {
            return Optional.of("PostgreSQL");
        }

        @Override
        public String translate(String sql) {
            return PostgresSyntax.translate(sql);
        }
    };

    private static final Pattern CURRENT_SCHEMA = Pattern.compile("[?&]currentSchema=(\\w+)");
    private static final Pattern TRANSACTION_TIMEOUT = Pattern.compile("transaction_timeout(?:=|%3D)(\\d+)(s|min|h|)");
    private static final Map<String, ChronoUnit> UNITS =
            Map.of("", ChronoUnit.MILLIS, "s", ChronoUnit.SECONDS, "min", ChronoUnit.MINUTES, "h", ChronoUnit.HOURS);

    private final String prefix;

    UrlDialect(String prefix) {
        this.prefix = prefix;
    }

    static UrlDialect of(String url) {
        return Stream.of(values()).filter(dialect -> url.startsWith(dialect.prefix)).findFirst().orElseThrow(
                () -> new IllegalArgumentException("the URL of a simulated database must begin with jdbc:h2:mem: or"
                        + " jdbc:postgresql:, but is '" + url
                        + "'; change the application's URL with Scenario.config"));
    }

    /** Returns the rules for a URL. With {@code autosave}, the driver undoes only the statement that has failed. */
    TransactionRules rules(String url) {
        return new TransactionRules(transactionTimeout(url), this == POSTGRESQL && !url.contains("autosave=always"));
    }

    /** Returns PostgreSQL's {@code transaction_timeout} among the options of a URL, or zero. */
    private static Duration transactionTimeout(String url) {
        Matcher option = TRANSACTION_TIMEOUT.matcher(url);
        return option.find() ? Duration.of(Long.parseLong(option.group(1)), UNITS.get(option.group(2))) : Duration.ZERO;
    }

    /** Returns the part of a URL that identifies the database. */
    abstract String address(String url);

    /** Returns the settings of H2 that a URL stands for, in a new map. */
    abstract Map<String, String> settings(String url);
}
