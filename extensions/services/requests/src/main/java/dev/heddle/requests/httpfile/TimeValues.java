package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.Term.Reference;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Function;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The dynamic variables for dates and times. Local time is UTC, so that a request is the same on every machine. */
final class TimeValues {
    private static final Map<String, ChronoUnit> UNITS = Map.of("y", ChronoUnit.YEARS, "M", ChronoUnit.MONTHS,
            "w", ChronoUnit.WEEKS, "d", ChronoUnit.DAYS, "h", ChronoUnit.HOURS, "m", ChronoUnit.MINUTES,
            "s", ChronoUnit.SECONDS, "ms", ChronoUnit.MILLIS);
    private static final Map<String, String> NAMED_FORMATS = Map.of("iso8601", "YYYY-MM-DDTHH:mm:ss.SSS[Z]",
            "rfc1123", "ddd, DD MMM YYYY HH:mm:ss [GMT]");
    /** Matches a field of a Day.js format, text in brackets, or any other character. */
    private static final Pattern FORMAT_PART = Pattern.compile(
            "(YYYY|YY|yyyy|M{1,4}|DD?|d{2,4}|HH?|hh?|mm?|ss?|SSS|A|ZZ?)|\\[([^]]*)]|.");
    /** The fields that Java writes differently. */
    private static final Map<String, String> JAVA_FIELDS = Map.of("YYYY", "uuuu", "YY", "uu", "DD", "dd", "D", "d",
            "ddd", "EEE", "dddd", "EEEE", "A", "a", "Z", "xxx", "ZZ", "xx");

    private TimeValues() {}

    /** Returns the generator for {@code $timestamp [amount unit]}. */
    static DynamicValue timestamp(List<String> arguments, Reference reference) {
        Function<Instant, ZonedDateTime> shifted = offset(arguments, reference);
        return (random, now) -> Long.toString(shifted.apply(now).toEpochSecond());
    }

    /** Returns the generator for {@code $datetime format [amount unit]}. */
    static DynamicValue datetime(List<String> arguments, Reference reference) {
        String format = arguments.isEmpty() ? "" : arguments.get(0);
        boolean isQuoted = format.matches("\".+\"|'.+'");
        if (!isQuoted && !NAMED_FORMATS.containsKey(format)) {
            throw reference.line().error("invalid date format in '" + reference.name() + "'",
                    "use iso8601, rfc1123, or a format in quotes such as \"YYYY-MM-DD\"");
        }
        DateTimeFormatter formatter =
                formatter(isQuoted ? format.substring(1, format.length() - 1) : NAMED_FORMATS.get(format));
        Function<Instant, ZonedDateTime> shifted = offset(arguments.subList(1, arguments.size()), reference);
        return (random, now) -> formatter.format(shifted.apply(now));
    }

    private static DateTimeFormatter formatter(String format) {
        DateTimeFormatterBuilder builder = new DateTimeFormatterBuilder();
        for (MatchResult part : FORMAT_PART.matcher(format).results().toList()) {
            String field = part.group(1);
            String inBrackets = part.group(2);
            if (field != null) {
                builder.appendPattern(JAVA_FIELDS.getOrDefault(field, field));
            } else {
                builder.appendLiteral(inBrackets != null ? inBrackets : part.group());
            }
        }
        return builder.toFormatter(Locale.US);
    }

    private static Function<Instant, ZonedDateTime> offset(List<String> arguments, Reference reference) {
        if (arguments.isEmpty()) {
            return now -> now.atZone(ZoneOffset.UTC);
        }
        if (!String.join(" ", arguments).matches("[-+]?\\d{1,8} (ms|[yMwdhms])")) {
            throw reference.line().error("invalid offset in '" + reference.name() + "'",
                    "give a whole number and one of y, M, w, d, h, m, s and ms, as in '-3 h'");
        }
        long amount = Long.parseLong(arguments.get(0));
        ChronoUnit unit = UNITS.get(arguments.get(1));
        return now -> now.atZone(ZoneOffset.UTC).plus(amount, unit);
    }
}
