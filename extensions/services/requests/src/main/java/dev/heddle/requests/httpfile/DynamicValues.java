package dev.heddle.requests.httpfile;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.requests.httpfile.Term.Reference;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.util.List;
import java.util.UUID;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** The dynamic variables of both editors. */
final class DynamicValues {
    /** Matches the name or an argument, both in {@code $randomInt 1 9} and in {@code $random.integer(1, 9)}. */
    private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|[^\\s(),]+");
    /** Matches IntelliJ's realistic names, for which any word will do. */
    private static final Pattern FAKE_NAME =
            Pattern.compile("\\$random\\.(name|address|company|commerce|book|beer|color|job|lorem|team)\\.\\w+");
    private static final String LOWER_CASE = "abcdefghijklmnopqrstuvwxyz";
    private static final String LETTERS = LOWER_CASE + "ABCDEFGHIJKLMNOPQRSTUVWXYZ";
    private static final String DIGITS = "0123456789";
    private static final List<String> DEFAULT_RANGE = List.of("0", "1000");
    private static final int DEFAULT_LENGTH = 10;
    private static final int FRACTION_DIGITS = 4;

    private DynamicValues() {}

    /** Returns the name of a dynamic variable without its arguments. */
    static String nameOf(Reference reference) {
        return wordsOf(reference).get(0);
    }

    static DynamicValue parse(Reference reference) {
        List<String> words = wordsOf(reference);
        List<String> arguments = words.subList(1, words.size());
        String name = words.get(0);
        return switch (name) {
            case "$uuid", "$guid", "$random.uuid" -> (random, now) -> uuid(random);
            case "$randomInt", "$random.integer" -> integer(range(arguments, "-?\\d{1,18}", reference));
            case "$random.float" -> decimal(range(arguments, "-?\\d{1,18}(\\.\\d+)?", reference));
            case "$random.alphabetic" -> text(LETTERS, arguments, reference);
            case "$random.alphanumeric" -> text(LETTERS + DIGITS, arguments, reference);
            case "$random.hexadecimal" -> text(DIGITS + "abcdef", arguments, reference);
            case "$random.email" -> (random, now) -> word(LOWER_CASE, DEFAULT_LENGTH, random) + "@example.com";
            case "$timestamp" -> TimeValues.timestamp(arguments, reference);
            case "$isoTimestamp" -> TimeValues.datetime(List.of("iso8601"), reference);
            case "$datetime", "$localDatetime" -> TimeValues.datetime(arguments, reference);
            default -> fakeName(name, reference);
        };
    }

    private static List<String> wordsOf(Reference reference) {
        return WORD.matcher(reference.name()).results().map(MatchResult::group).toList();
    }

    private static DynamicValue fakeName(String name, Reference reference) {
        if (FAKE_NAME.matcher(name).matches()) {
            return (random, now) -> word(LOWER_CASE, DEFAULT_LENGTH, random);
        }
        if (name.matches("\\$(auth\\.|aad|oidc).*")) {
            throw reference.line().error("tokens from an outside issuer are unsupported: " + name,
                    "add a request that logs in and capture its token, or put a token into an environment file");
        }
        throw reference.line().error("unknown dynamic variable '" + name + "'",
                "use $uuid, $randomInt, $random.alphabetic(n), $random.email, $timestamp or $datetime");
    }

    private static String uuid(Rng random) {
        long withVersion = (random.nextLong() & ~0xF000L) | 0x4000L;
        long withVariant = random.nextLong() >>> 2 | Long.MIN_VALUE;
        return new UUID(withVersion, withVariant).toString();
    }

    /** The numbers from {@code low}, inclusive, to {@code high}, exclusive. */
    private record NumberRange(BigDecimal low, BigDecimal high) {}

    private static NumberRange range(List<String> arguments, String numeral, Reference reference) {
        List<String> bounds = arguments.isEmpty() ? DEFAULT_RANGE : arguments;
        if (bounds.size() != 2 || !bounds.stream().allMatch(bound -> bound.matches(numeral))) {
            throw reference.line().error("invalid range in '" + reference.name() + "'", "give two numbers, or none");
        }
        NumberRange range = new NumberRange(new BigDecimal(bounds.get(0)), new BigDecimal(bounds.get(1)));
        if (range.low().compareTo(range.high()) >= 0) {
            throw reference.line().error("empty range in '" + reference.name() + "'",
                    "make the second number greater than the first");
        }
        return range;
    }

    private static DynamicValue integer(NumberRange range) {
        long low = range.low().longValue();
        long count = range.high().longValue() - low;
        return (random, now) -> Long.toString(low + Math.floorMod(random.nextLong(), count));
    }

    private static DynamicValue decimal(NumberRange range) {
        BigDecimal width = range.high().subtract(range.low());
        return (random, now) -> range.low().add(width.multiply(new BigDecimal(random.nextDouble())))
                .setScale(FRACTION_DIGITS, RoundingMode.FLOOR).toPlainString();
    }

    private static DynamicValue text(String alphabet, List<String> arguments, Reference reference) {
        String written = String.join(" ", arguments);
        if (!written.matches("\\d{0,6}")) {
            throw reference.line().error("invalid length in '" + reference.name() + "'", "give one whole number");
        }
        int length = written.isEmpty() ? DEFAULT_LENGTH : Integer.parseInt(written);
        return (random, now) -> word(alphabet, length, random);
    }

    private static String word(String alphabet, int length, Rng random) {
        StringBuilder word = new StringBuilder();
        for (int i = 0; i < length; i++) {
            word.append(alphabet.charAt(random.nextInt(alphabet.length())));
        }
        return word.toString();
    }
}
