package dev.heddle.extensions.trials.outcome;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The forms by which ids and times are recognized. */
final class IdsAndTimes {
    static final String ID = "<id>";
    static final String TIME = "<time>";

    static final Pattern TIMESTAMP = Pattern.compile(
            "\\d{4}-\\d\\d-\\d\\d[T ]\\d\\d:\\d\\d(:\\d\\d)?(\\.\\d+)?(Z|[+-]\\d\\d(:?\\d\\d)?)?(\\[[\\w/]+])?"
                    + "|\\w{3}, \\d\\d? \\w{3} \\d{4} \\d\\d:\\d\\d:\\d\\d GMT");

    /** Matches a UUID, with or without hyphens, a ULID, and an object id of MongoDB. */
    static final Pattern RANDOM_ID = Pattern.compile("(?<![0-9A-Za-z])("
            + "\\p{XDigit}{8}(-\\p{XDigit}{4}){3}-\\p{XDigit}{12}|\\p{XDigit}{32}|[0-7][0-9A-HJKMNP-TV-Z]{25}"
            + "|[0-9a-f]{24})(?![0-9A-Za-z])");

    /** Matches the mark for a value that the client has drawn; see {@link Observation#markOfUniqueValue}. */
    static final Pattern UNIQUE_VALUE = Pattern.compile("<unique \\d+>");

    /** Matches the seconds, milliseconds or microseconds since 1970 of a time between 2001 and 2128. */
    private static final Pattern EPOCH_TIME = Pattern.compile("([1-4]\\d{9})(\\.\\d+|\\d{3}|\\d{6})?");

    private static final DateTimeFormatter ISO_TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm[:ss][XXX][X]", Locale.ROOT).withZone(ZoneOffset.UTC);

    static final Pattern DIGITS = Pattern.compile("\\d+");

    /** Matches a long word with a digit before a letter, such as a random key. Its digits are no numbers. */
    private static final String TOKEN = "(?<!\\p{Alnum})(?=\\p{Alnum}{10})(?=\\p{Alnum}*\\d\\p{Alpha})\\p{Alnum}+";

    /** Matches a date. Its month and day are no ids. */
    private static final String DATE = "\\d{4}-\\d\\d-\\d\\d(?!\\d)";

    /** Matches each part of a text that may be masked, and each token or date as a whole. */
    static final Pattern PART = Pattern.compile("(?<time>" + TIMESTAMP + ")|(?<random>" + RANDOM_ID + "|" + UNIQUE_VALUE
            + ")|" + TOKEN + "|" + DATE + "|(?<number>\\d+)");

    /** Matches a number in a request that is a segment of the path, or the value of a field for an id. */
    static final Pattern SUPPLIED_ID = Pattern.compile("(?:/|(?i:id)[\"']?\\s*[:=>]\\s*\"?)(\\d+)\\b");

    /** Matches {@code id}, {@code user_id} and {@code userId}, but not {@code paid}. */
    private static final Pattern ID_NAME = Pattern.compile("(.*[._-])?(?i:ids?)|.*[a-z\\d](Ids?|ID)");

    private IdsAndTimes() {}

    static boolean isIdOrTime(String text) {
        return DIGITS.matcher(text).matches() || RANDOM_ID.matcher(text).find() || TIMESTAMP.matcher(text).find();
    }

    /** Returns the time that a whole text stands for, in full seconds. A time without a zone is taken to be in UTC. */
    static Optional<Instant> timeOf(String text) {
        Matcher epoch = EPOCH_TIME.matcher(text);
        if (epoch.matches()) {
            return Optional.of(Instant.ofEpochSecond(Long.parseLong(epoch.group(1))));
        }
        if (!TIMESTAMP.matcher(text).matches()) {
            return Optional.empty();
        }
        try {
            return Optional.of(text.endsWith("GMT")
                    ? DateTimeFormatter.RFC_1123_DATE_TIME.parse(text, Instant::from)
                    : ISO_TIME.parse(text.replace(' ', 'T').replaceAll("\\.\\d+|\\[.*", ""), Instant::from));
        } catch (DateTimeException invalid) {
            return Optional.empty();
        }
    }

    /** Returns a value without the random ids, which differ between two searches for the same bug. */
    static String stable(String value) {
        return UNIQUE_VALUE.matcher(RANDOM_ID.matcher(value).replaceAll(ID)).replaceAll(ID);
    }

    /** Returns true if a field holds the id of its own record or of another. */
    static boolean holdsId(Fact fact, String field) {
        String name = field.isEmpty() ? fact.source().part().replace("[]", "") : field;
        return fact.generated().contains(field) || ID_NAME.matcher(name).matches();
    }

    /** Returns true if a field holds the id of its own record. */
    static boolean isKey(Fact fact, String field) {
        return fact.generated().contains(field) || field.equalsIgnoreCase("id");
    }

    /** Returns a value without the quotes of a string. */
    static String unquoted(String value) {
        return isString(value) ? value.substring(1, value.length() - 1) : value;
    }

    static boolean isString(String value) {
        return value.startsWith("\"");
    }
}
