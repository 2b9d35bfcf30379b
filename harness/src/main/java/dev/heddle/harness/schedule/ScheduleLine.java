package dev.heddle.harness.schedule;

import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A line of a schedule, without what an editor may add: indentation, tabs, more spaces and a comment. The spaces and
 * tabs within a text, such as a message or a command, are kept. A line that Heddle has written is not changed.
 *
 * @param content the line as Heddle would space it; empty if it is blank or only a comment
 * @param comment the comment at the end, with the spaces before it
 */
record ScheduleLine(String content, String comment) {
    private static final Pattern BLANKS = Pattern.compile("[ \\t]+");
    private static final Pattern HEADER_KEY = Pattern.compile("^([^ :]++)(?:: ?| : | :$)");
    /** A number sign before a digit is an occurrence. */
    private static final String COMMENT = "(?<comment>[ \\t]++#(?![0-9]).*)";
    private static final String AT = "(?:at WORD )?";
    /** An empty text leaves two spaces before its occurrence. */
    private static final String COUNTED = "(?:\\s() | (TEXT) )COUNT";
    private static final String MESSAGE = "WORD -> WORD" + COUNTED;
    private static final String DELIVERY =
            "(?:(?:deliver|arrive) " + MESSAGE + "|(?:fire|expire) WORD" + COUNTED + "|run WORD (.*?)COUNT)";
    private static final String BEFORE_CALL = "(?>.*?[^\\s] (?:on request|on reply to|after call)(?=\\s)|" + AT
            + "fail-call(?: reply to)?|held-at (?:request|reply to)|failing WORD by WORD at)";

    /**
     * The shapes of the lines that may have a text, of which the first that matches applies. Each group is a text. A
     * space stands for spaces and tabs, and {@code GAP} for these or nothing.
     */
    private static final List<Shape> SHAPES = Stream.of(
            "(?:target|violation)GAP:GAP[^\\s#]++",
            "(?:target|violation)GAP:GAP(TEXT)",
            AT + "command WORD -> WORD (|TEXT)",
            "(?:send(?: [0-9]++ times)?|(?:meanwhile|then)(?: with the same values)?|extra|probe) WORD (TEXT)",
            "unread (TEXT)",
            AT + "(?:throw WORD during )?" + DELIVERY,
            AT + "crash WORD during " + DELIVERY + " after WORD WORD(?: with power loss)?",
            AT + "(?:drop|duplicate) " + MESSAGE,
            AT + "corrupt " + MESSAGE + " variant WORD",
            AT + "postpone WORD" + COUNTED + " by WORD",
            "(?=at\\s|held-at\\s|failing\\s)" + BEFORE_CALL
                    + " WORD(?: -> WORD)?+ (?!#)(TEXT) COUNT(?: for (TEXT))?(?: in WORD)?",
            "held-at WORD (TEXT)").map(Shape::of).toList();
    private static final Shape WITHOUT_TEXT = Shape.of("TEXT");

    private record Shape(Pattern whole, Pattern withComment) {
        static Shape of(String shape) {
            String regex = ("GAP" + shape).replace(" ", "\\s++").replace("GAP", "\\s*+").replace("WORD", "[^\\s]++")
                    .replace("TEXT", ".*?[^\\s]").replace("COUNT", "#[0-9]++")
                    .replace("[^\\s", "[^ \\t").replace("\\s", "[ \\t]");
            return new Shape(Pattern.compile(regex + "[ \\t]*+", Pattern.DOTALL),
                    Pattern.compile(regex + "(?:[ \\t]*+|" + COMMENT + ")", Pattern.DOTALL));
        }
    }

    /** Reads a line. If a {@code #} may be part of a text or may begin a comment, it is part of the text. */
    static ScheduleLine of(String line) {
        return read(line, false);
    }

    /** Reads a line in which each {@code #} that may begin a comment does. */
    static ScheduleLine preferringComment(String line) {
        return read(line, true);
    }

    /** Returns true if a line may end in a comment that {@link #of} takes for part of a text. */
    static boolean isAmbiguous(String line) {
        return !of(line).equals(preferringComment(line));
    }

    private static ScheduleLine read(String line, boolean prefersComment) {
        if (isRegular(line)) {
            return new ScheduleLine(line, "");
        }
        String stripped = line.stripLeading();
        if (stripped.isEmpty() || stripped.startsWith("#")) {
            return new ScheduleLine("", line);
        }
        for (Shape shape : SHAPES) {
            Optional<Matcher> whole = prefersComment ? Optional.empty() : match(shape.whole, line);
            if (whole.isPresent()) {
                return new ScheduleLine(spaced(whole.get(), line, whole.get().groupCount(), line.length()), "");
            }
            Optional<Matcher> commented = match(shape.withComment, line);
            if (commented.isPresent()) {
                return divided(commented.get(), line);
            }
        }
        return divided(match(WITHOUT_TEXT.withComment, line).orElseThrow(), line);
    }

    /** Returns true for most lines that Heddle writes. This only saves time. */
    private static boolean isRegular(String line) {
        if (line.startsWith("#") || line.startsWith(" ") || line.endsWith(" ") || line.isBlank()) {
            return false;
        }
        for (int hash = line.indexOf(" #"); hash >= 0; hash = line.indexOf(" #", hash + 2)) {
            if (hash + 2 == line.length() || line.charAt(hash + 2) < '0' || line.charAt(hash + 2) > '9') {
                return false;
            }
        }
        return line.indexOf('\t') < 0 && !line.contains("  ") && !HEADER_KEY.matcher(line).lookingAt();
    }

    private static Optional<Matcher> match(Pattern pattern, String line) {
        return Optional.of(pattern.matcher(line)).filter(Matcher::matches);
    }

    private static ScheduleLine divided(Matcher parts, String line) {
        int end = parts.start("comment") < 0 ? line.length() : parts.start("comment");
        return new ScheduleLine(spaced(parts, line, parts.groupCount() - 1, end), line.substring(end));
    }

    /** Returns the start of a line, with single spaces around the texts in the first groups. */
    private static String spaced(Matcher parts, String line, int texts, int end) {
        StringBuilder out = new StringBuilder();
        int done = 0;
        for (int group = 1; group <= texts; group++) {
            if (parts.start(group) >= 0) {
                out.append(singleSpaced(line.substring(done, parts.start(group)))).append(parts.group(group));
                done = parts.end(group);
            }
        }
        String rest = singleSpaced(line.substring(done, end));
        out.append(rest, 0, rest.endsWith(" ") ? rest.length() - 1 : rest.length());
        String content = out.substring(!out.isEmpty() && out.charAt(0) == ' ' ? 1 : 0);
        return HEADER_KEY.matcher(content).replaceFirst("$1: ");
    }

    private static String singleSpaced(String words) {
        return BLANKS.matcher(words).replaceAll(" ");
    }

    /** Returns true if the line begins with a word and a colon, as no event does. */
    boolean isHeader() {
        return HEADER_KEY.matcher(content).lookingAt();
    }
}
