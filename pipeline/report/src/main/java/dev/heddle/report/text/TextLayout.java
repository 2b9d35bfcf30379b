package dev.heddle.report.text;

import dev.heddle.harness.support.text.InertText;
import dev.heddle.report.explanation.Explanation;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The layout of logical lines on a terminal or in a log. Lines wrap at spaces, with a hanging indent. The commands and
 * paths that have been added to the layout are never broken. Thread-safe.
 *
 * <p>A line that begins with numeric columns is a table row, such as a step. Its text hangs after these columns, and
 * up to three final words that follow two spaces are right-aligned.
 */
public final class TextLayout {
    /** The width from which lines are neither wrapped nor aligned. */
    public static final int UNLIMITED = 1000;

    private static final int DEFAULT_WIDTH = 100;
    private static final int MIN_WIDTH = 40;
    private static final int HANGING_INDENT = 4;
    private static final int COLUMN_GAP = 2;

    /** The width of a build tool's line prefix, such as {@code [ERROR]} and a space. */
    private static final int LOG_PREFIX = 8;

    private static final Pattern FIRST_COLUMNS = Pattern.compile("\\s*((… +)?\\d+\\. +)?(\\d\\S* {2,})?");

    private static final Pattern MARGIN = Pattern.compile(" ( \\S+){2,3}$");

    /** The rows of a table with two columns, which are wrapped already. */
    private static final Pattern TWO_COLUMNS = Pattern.compile("(?=[ \\d]+[. ] ).{48,58} \\|( .{1,44})?");

    private final int width;
    private final boolean hyperlinks;

    /** The directory that paths are relative to, or null to leave them as they are. */
    private final Path directory;

    private final Map<String, Literal> literals = new ConcurrentHashMap<>();

    /** A string that is never broken, and the file that it links to, or null. */
    private record Literal(String text, Path file) {}

    /** A word with the number of spaces before it. Its width does not count escape sequences. */
    private record Word(int gap, String text, int width) {
        Word followedBy(Word next) {
            return new Word(gap, text + " " + next.text, width + 1 + next.width);
        }
    }

    /** @param hyperlinks true to link files with OSC 8 escape sequences */
    public TextLayout(int width, boolean hyperlinks) {
        this(width, hyperlinks, Path.of("").toAbsolutePath());
    }

    private TextLayout(int width, boolean hyperlinks, Path directory) {
        this.width = Math.max(MIN_WIDTH, width);
        this.hyperlinks = hyperlinks;
        this.directory = directory;
    }

    /** Returns a layout for a build's log. It keeps absolute paths, as the build may have started elsewhere. */
    public static TextLayout ofBuild() {
        int width = width("");
        return new TextLayout(width >= UNLIMITED ? width : width - LOG_PREFIX, false, null);
    }

    /** Wraps a result's lines for a build's log, except for the last paragraph, which has the commands and paths. */
    public static List<String> wrapResult(List<String> lines) {
        int end = lines.lastIndexOf("") + 1;
        Stream<String> lastParagraph = lines.stream().skip(end).map(InertText::of);
        return Stream.concat(ofBuild().wrap(lines.subList(0, end)).stream(), lastParagraph).toList();
    }

    /** Returns the first valid width among {@code COLUMNS}, the terminal's, and the default. */
    public static int width(String ofTerminal) {
        return Stream.of(System.getenv("COLUMNS"), ofTerminal)
                .filter(columns -> columns != null && columns.matches("[1-9]\\d{0,8}"))
                .mapToInt(Integer::parseInt).findFirst().orElse(DEFAULT_WIDTH);
    }

    /** Keeps a command on one line, so that it can be copied. */
    public void addCommand(String command) {
        literals.put(command, new Literal(command, null));
    }

    /** Keeps a path on one line, links it, and makes it relative if it is below the working directory. Ignores null. */
    public void addPath(Path path) {
        if (path != null) {
            boolean below = directory != null && path.startsWith(directory) && !path.equals(directory);
            literals.put(path.toString(), new Literal((below ? directory.relativize(path) : path).toString(), path));
        }
    }

    /**
     * Links the source locations of an explanation.
     *
     * @param sources finds a source file by its name
     */
    public void addLocations(Explanation explanation, Function<String, Optional<Path>> sources) {
        if (hyperlinks) {
            explanation.told().stream().map(Explanation.Line::location).distinct().forEach(location -> literals.put(
                    location, new Literal(location, sources.apply(location.replaceFirst(":.*", "")).orElse(null))));
        }
    }

    /** Returns the lines to print for some logical lines. Apart from their hyperlinks, they are {@link InertText}. */
    public List<String> wrap(List<String> lines) {
        Stream<String> wrapped = lines.stream().flatMap(text -> Stream.of(InertText.of(text).split("\n", -1)))
                .flatMap(this::wrap);
        // Wrapping may move a CI server's command to the start of a line. Only a terminal has hyperlinks.
        return hyperlinks ? wrapped.toList() : wrapped.map(InertText::of).toList();
    }

    private Stream<String> wrap(String text) {
        if (TWO_COLUMNS.matcher(text).matches()) {
            return Stream.of(text);
        }
        String prefix = FIRST_COLUMNS.matcher(text).results().findFirst().orElseThrow().group();
        boolean isRow = !prefix.isBlank();
        int indent = prefix.length() + (isRow ? 0 : HANGING_INDENT);
        List<Word> words = new ArrayList<>(words(text.substring(prefix.length()), isRow));
        while (isRow && words.size() > 1 && words.getLast().gap == 1
                && MARGIN.matcher(text.substring(prefix.length())).find()) {
            Word last = words.removeLast();
            words.add(words.removeLast().followedBy(last));
        }
        List<String> lines = new ArrayList<>();
        StringBuilder line = new StringBuilder(prefix);
        int column = prefix.length();
        for (int i = 0; i < words.size(); i++) {
            Word word = words.get(i);
            boolean rightAligned = isRow && i == words.size() - 1 && word.gap >= COLUMN_GAP && width < UNLIMITED;
            int start = column + (rightAligned ? COLUMN_GAP : word.gap);
            if (i > 0 && needsNewLine(word, start, indent)) {
                lines.add(line.toString());
                line.setLength(0);
                column = 0;
                start = indent;
            }
            if (rightAligned) {
                start = Math.max(start, width - word.width);
            }
            line.append(" ".repeat(start - column)).append(word.text);
            column = start + word.width;
        }
        return Stream.concat(lines.stream(), Stream.of(line.toString()));
    }

    /** Returns true if a word does not fit. A word that fits on no line stays next to a short label. */
    private boolean needsNewLine(Word word, int start, int indent) {
        if (width >= UNLIMITED || start + word.width <= width) {
            return false;
        }
        boolean fitsOnOwnLine = indent + word.width <= width;
        boolean followsShortLabel = start <= width / 4;
        return fitsOnOwnLine || !followsShortLabel;
    }

    /** @param isRow true to split long values after their commas too */
    private List<Word> words(String text, boolean isRow) {
        String rest = isRow ? "([^ ]{20,}?,|[^ ]*)" : "([^ ]*)";
        String known = literals.keySet().stream().filter(literal -> !literal.isEmpty() && text.contains(literal))
                .sorted(Comparator.comparingInt(String::length).reversed())
                .map(literal -> Pattern.quote(literal) + "(?![\\w/-])|").collect(Collectors.joining());
        return Pattern.compile("( *+)(?=[^ ])(\\(?)(" + known + ")" + rest).matcher(text).results().map(word -> {
            Literal literal = literals.getOrDefault(word.group(3), new Literal("", null));
            String visible = word.group(2) + literal.text + word.group(4);
            return new Word(word.group(1).length(), word.group(2) + linked(literal) + word.group(4),
                    visible.codePointCount(0, visible.length()));
        }).toList();
    }

    private String linked(Literal literal) {
        return !hyperlinks || literal.file == null ? literal.text
                : "\u001b]8;;" + literal.file.toUri() + "\u001b\\" + literal.text + "\u001b]8;;\u001b\\";
    }
}
