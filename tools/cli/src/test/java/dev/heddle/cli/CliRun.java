package dev.heddle.cli;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import dev.heddle.cli.targets.Catalog;
import dev.heddle.report.text.TextLayout;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Interrupts;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.PrintStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** The exit code and output of a command run in this JVM. */
public record CliRun(int exit, String out, String err) {
    /** The seed of the runs that name none. No test draws its seed. */
    static final long SEED = 1;

    /** The catalog of all runs, so that they pass their class loaders on. */
    private static final Catalog DISTRIBUTION = Catalog.ofDistribution();

    /** Verifies finds with classes that are loaded already. Only {@link #distribution} starts real JVMs. */
    private static final class ReplayingHere extends FreshJvm {
        private final Catalog catalog;

        ReplayingHere(Class<?> main, Catalog catalog) {
            super(main.getName());
            this.catalog = catalog;
        }

        @Override
        public Result run(List<String> flags, List<String> arguments) throws IOException {
            if (!arguments.get(0).equals("replay")) {
                return super.run(flags, arguments);
            }
            CliRun replay = with(catalog, this, arguments.toArray(String[]::new));
            return new Result(replay.exit, replay.out, replay.err);
        }
    }

    /** Runs the program with the toy target. */
    public static CliRun toy(String... arguments) {
        return with(ToyMain.catalog(), new ReplayingHere(ToyMain.class, ToyMain.catalog()), arguments);
    }

    /** Fuzzes the toy target, and saves the results in a directory. */
    public static CliRun fuzzToy(Path out, String... options) {
        return toy(Stream.concat(Stream.of("fuzz", "toy", "--out", out.toString()), Stream.of(options))
                .toArray(String[]::new));
    }

    /** Runs the program with the bundled targets. */
    public static CliRun distribution(String... arguments) {
        return with(DISTRIBUTION, new FreshJvm(Main.class.getName()), arguments);
    }

    /** Like {@link #distribution}, but starts no JVM. */
    public static CliRun bundled(String... arguments) {
        return with(DISTRIBUTION, new ReplayingHere(Main.class, DISTRIBUTION), arguments);
    }

    /** Runs the program with the scenarios of these tests on the classpath. */
    public static CliRun withTestClasses(String... arguments) {
        return with(DISTRIBUTION, new ReplayingHere(Main.class, DISTRIBUTION),
                Stream.concat(Stream.of(arguments), Stream.of("--classpath", "target/test-classes"))
                        .toArray(String[]::new));
    }

    /** Fuzzes a scenario of the package {@code dev.heddle.cases}, with more options that are separated by spaces. */
    public static CliRun fuzzCase(String scenario, Path out, String options) {
        Stream<String> usual = Stream.of("fuzz", "dev.heddle.cases." + scenario, "--seed", "1", "--jobs", "1",
                "--out", out.toString());
        return withTestClasses(Stream.concat(usual, Stream.of(options.split(" "))).toArray(String[]::new));
    }

    static CliRun with(Catalog catalog, FreshJvm jvm, String... arguments) {
        return with("", catalog, jvm, arguments);
    }

    /** Runs the program with the given standard input. */
    static CliRun with(String input, Catalog catalog, FreshJvm jvm, String... arguments) {
        return with(TextLayout.UNLIMITED, input, catalog, jvm, arguments);
    }

    /** Runs the program with the toy target, in a terminal of the given width. */
    static CliRun toy(int width, String... arguments) {
        return with(width, "", ToyMain.catalog(), new ReplayingHere(ToyMain.class, ToyMain.catalog()), arguments);
    }

    private static CliRun with(int width, String input, Catalog catalog, FreshJvm jvm, String... arguments) {
        ByteArrayOutputStream out = new ByteArrayOutputStream();
        ByteArrayOutputStream err = new ByteArrayOutputStream();
        Environment environment = new Environment(
                new ByteArrayInputStream(input.getBytes(StandardCharsets.UTF_8)),
                new PrintStream(out, true, StandardCharsets.UTF_8),
                new PrintStream(err, true, StandardCharsets.UTF_8),
                catalog,
                jvm,
                new Interrupts(),
                SEED);
        int exit = Main.run(environment, new TextLayout(width, false), arguments);
        return new CliRun(exit, out.toString(StandardCharsets.UTF_8), err.toString(StandardCharsets.UTF_8));
    }

    /** Parses standard output as a single JSON object. */
    public Map<?, ?> json() {
        return (Map<?, ?>) json(out);
    }

    /** Returns the lines of the explanation of a run with {@code --json}. */
    public List<String> explanation() {
        return ((List<?>) json().get("explanation")).stream().map(String.class::cast).toList();
    }

    public static Object json(String text) {
        try (JsonParser parser = new JsonFactory().createParser(text)) {
            parser.nextToken();
            Object value = value(parser);
            if (parser.nextToken() != null) {
                throw new AssertionError("more than one value in: " + text);
            }
            return value;
        } catch (IOException e) {
            throw new UncheckedIOException("no JSON: " + text, e);
        }
    }

    private static Object value(JsonParser parser) throws IOException {
        JsonToken token = parser.currentToken();
        if (token == null) {
            throw new IOException("nothing there");
        }
        return switch (token) {
            case START_OBJECT -> {
                Map<String, Object> object = new LinkedHashMap<>();
                while (parser.nextToken() != JsonToken.END_OBJECT) {
                    String key = parser.currentName();
                    parser.nextToken();
                    object.put(key, value(parser));
                }
                yield object;
            }
            case START_ARRAY -> {
                List<Object> list = new ArrayList<>();
                while (parser.nextToken() != JsonToken.END_ARRAY) {
                    list.add(value(parser));
                }
                yield list;
            }
            case VALUE_NUMBER_INT -> parser.getLongValue();
            case VALUE_NUMBER_FLOAT -> parser.getDoubleValue();
            case VALUE_TRUE -> true;
            case VALUE_FALSE -> false;
            case VALUE_NULL -> null;
            default -> parser.getText();
        };
    }
}
