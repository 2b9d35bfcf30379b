package dev.heddle.requests.convert;

import dev.heddle.requests.document.DataTree;
import dev.heddle.requests.draft.Nouns;
import dev.heddle.requests.draft.SampleValues;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.regex.PatternSyntaxException;
import java.util.stream.Stream;

/** Strings, numbers and booleans that satisfy a schema. */
final class ScalarSamples {
    /** Matches a part of a simple regular expression. The groups are the character or class, and the least count. */
    private static final Pattern ATOM =
            Pattern.compile("(\\[(?:\\\\.|[^]])+]|\\\\.|[^\\\\\\[()|^$])(?:\\{(\\d{1,3})(?:,\\d*)?}|([?*])|\\+)?");
    private static final Pattern NUMERAL = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+)?");
    private static final String CANDIDATES = "a1A-_.+ @:/0bB23456789cdefghijklmnopqrstuvwxyzCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final int MAX_LENGTH = 10_000;
    private static final int MAX_SCALE = 400;

    private ScalarSamples() {}

    /** Returns a schema's type. In OpenAPI 3.1, it may be a list. */
    static String type(DataTree schema) {
        return Stream.concat(Stream.of(schema.get("type")), schema.get("type").items().stream()).map(DataTree::text)
                .filter(type -> !type.matches("|null")).findFirst().orElse("string");
    }

    static boolean isNumber(DataTree schema) {
        return type(schema).matches("integer|number");
    }

    /** Returns the value that the schema's author suggests. */
    static DataTree suggested(DataTree schema) {
        return schema.get("const").or(schema.get("example")).or(schema.get("examples").firstItem())
                .or(schema.get("default")).or(schema.get("enum").firstItem());
    }

    /** Returns an example with the type of its schema. Authors often omit or add quotes, as in a postal code. */
    static Object ofExample(DataTree example, DataTree schema) {
        Object given = example.content().orElseThrow();
        if (given instanceof String text) {
            boolean isQuoted = isNumber(schema) ? NUMERAL.matcher(text).matches()
                    : type(schema).equals("boolean") && text.matches("true|false");
            return isQuoted ? new BodyText.Unquoted(text) : new BodyText.DocumentText(text);
        }
        return schema.get("type").text().equals("string") ? new BodyText.DocumentText(example.text()) : given;
    }

    /** Returns the value of a keyword such as {@code minItems}, if it is a number. */
    static Optional<Integer> count(DataTree keyword) {
        return decimal(keyword).map(number -> (int) number.doubleValue());
    }

    /** @param variant 0 for the first thing of its kind; the free values of other variants differ from it */
    static Object of(String name, DataTree schema, int variant) {
        if (isNumber(schema)) {
            return number(name, schema, variant);
        }
        if (type(schema).equals("boolean")) {
            // Choose the value that keeps the thing usable.
            return !name.matches("(?i).*(deleted|disabled|locked)");
        }
        return string(name, schema, variant);
    }

    private static BigDecimal number(String name, DataTree schema, int variant) {
        BigDecimal value = new BigDecimal(SampleValues.number(name).orElse("1"));
        if (value.compareTo(BigDecimal.TEN) >= 0) {
            value = value.add(BigDecimal.valueOf(variant));
        }
        Optional<BigDecimal> least = bound(schema, "minimum", "exclusiveMinimum", BigDecimal.ONE);
        Optional<BigDecimal> most = bound(schema, "maximum", "exclusiveMaximum", BigDecimal.ONE.negate());
        value = least.map(value::max).orElse(value);
        Optional<BigDecimal> step = decimal(schema.get("multipleOf")).filter(factor -> factor.signum() > 0);
        if (step.isPresent()) {
            value = value.divide(step.get(), 0, RoundingMode.CEILING).multiply(step.get());
        }
        return most.map(value::min).orElse(value);
    }

    /** Returns an inclusive bound. The exclusive key has a boolean in OpenAPI 3.0, and a number in 3.1. */
    private static Optional<BigDecimal> bound(DataTree schema, String inclusive, String exclusive, BigDecimal inward) {
        Optional<BigDecimal> excluded = decimal(schema.get(exclusive));
        if (excluded.isPresent()) {
            return excluded.map(inward::add);
        }
        Optional<BigDecimal> bound = decimal(schema.get(inclusive));
        return schema.get(exclusive).isTrue() ? bound.map(inward::add) : bound;
    }

    private static Optional<BigDecimal> decimal(DataTree value) {
        return value.content().filter(each -> each instanceof Number number && Double.isFinite(number.doubleValue()))
                .map(number -> new BigDecimal(number.toString()))
                .filter(number -> Math.abs(number.scale()) < MAX_SCALE);
    }

    private static String string(String name, DataTree schema, int variant) {
        String words = String.join(" ", Nouns.words(name)) + (variant == 0 ? "" : " " + (char) ('a' + variant));
        String text = switch (schema.get("format").text()) {
            case "date" -> SampleValues.day(name);
            case "date-time" -> SampleValues.day(name) + "T10:00:00Z";
            case "time", "partial-time" -> "10:00:00";
            case "duration" -> "PT1H";
            case "uuid" -> "{{$uuid}}";
            case "byte" -> "YQ==";
            case "ipv4" -> "192.0.2.1";
            case "email", "password", "uri", "url" -> SampleValues.string(schema.get("format").text()).orElseThrow();
            default -> SampleValues.string(name).orElse(words.isBlank() ? "text" : words);
        };
        return withPattern(withLength(text, schema), schema.get("pattern").text());
    }

    private static String withLength(String text, DataTree schema) {
        int least = count(schema.get("minLength")).orElse(0);
        int most = count(schema.get("maxLength")).orElse(Integer.MAX_VALUE);
        String sample = sample(text);
        if (sample.length() > most) {
            return sample.substring(0, Math.max(0, most));
        }
        return "x".repeat(Math.max(0, Math.clamp(least, 0, MAX_LENGTH) - sample.length())) + text;
    }

    private static String sample(String text) {
        return text.replace(SampleValues.UNIQUE, "123456").replace("{{$uuid}}", SampleValues.UUID);
    }

    /** Returns a string if it matches a pattern, or else a match of the pattern if one is easy to build. */
    private static String withPattern(String text, String pattern) {
        if (pattern.isEmpty() || pattern.length() > MAX_LENGTH) {
            return text;
        }
        try {
            Pattern wanted = Pattern.compile(pattern);
            return Stream.of(text, text.replaceAll("[ -]", ""), shortestMatch(pattern))
                    .filter(candidate -> LimitedMatch.find(wanted, sample(candidate))).findFirst().orElse(text);
        } catch (PatternSyntaxException otherDialect) {
            return text;
        }
    }

    /** Follows the first alternative of each group, and takes each group once. */
    private static String shortestMatch(String pattern) {
        StringBuilder match = new StringBuilder();
        Matcher atom = ATOM.matcher(pattern.replaceAll("\\|[^()]*|(?<=\\()\\?:|(?<=\\))[?*+]", ""));
        while (atom.find()) {
            Pattern allowed = Pattern.compile(atom.group(1));
            String character = CANDIDATES.chars().mapToObj(Character::toString).filter(allowed.asMatchPredicate())
                    .findFirst().orElse("");
            boolean isOptional = atom.group(3) != null;
            if (!isOptional) {
                match.append(character.repeat(atom.group(2) == null ? 1 : Integer.parseInt(atom.group(2))));
            }
        }
        return match.toString();
    }
}
