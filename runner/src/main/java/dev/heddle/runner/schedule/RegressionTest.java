package dev.heddle.runner.schedule;

import static dev.heddle.harness.schedule.ApplicationCode.simpleName;

import dev.heddle.harness.fuzz.CorpusPlace;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.WholeFile;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Set;

/** A schedule kept in a corpus, and the JUnit test that replays it. */
public record RegressionTest(ScheduleFile file, Path corpus) {
    /** File names that are too general for a corpus. */
    private static final Set<String> PLAIN = Set.of(
            "found.schedule", "minimized.schedule", "unrepeatable.schedule", "unrepeatable-minimized.schedule");

    public RegressionTest {
        String scenario = file.schedule().header().target();
        if (!scenario.contains(".")) {
            throw new UsageException(file.name() + " is about the bundled target '" + scenario
                    + "'; a JUnit test needs a scenario class: export a schedule of your own scenario");
        } else if (scenario.contains("#")) {
            throw new UsageException("cannot generate a test for the method " + scenario + "; copy " + file.name()
                    + " to " + corpus + ", where Heddle.check replays it");
        }
    }

    /** Returns the test's qualified class name. The test is in the package of the scenario. */
    private String testClass() {
        return file.schedule().header().target().replaceAll("\\$.*", "") + "Test";
    }

    /** Copies the schedule into the corpus unless it is there already. Returns its file. */
    public Path keep() {
        try {
            String text = Files.readString(Path.of(file.name()));
            CorpusPlace place = CorpusPlace.of(corpus, name(), text);
            if (!place.kept()) {
                Files.createDirectories(corpus);
                WholeFile.write(place.file(), text);
            }
            return place.file();
        } catch (IOException e) {
            throw new UsageException("cannot keep " + file.name() + " in '" + corpus + "' (" + FileErrors.in(corpus, e)
                    + "); name another folder with --corpus DIR", e);
        }
    }

    private String name() {
        String given = String.valueOf(Path.of(file.name()).getFileName());
        if (!PLAIN.contains(given)) {
            return given.replaceFirst("\\.schedule$", "");
        }
        Header header = file.schedule().header();
        String invariant = header.violation().isEmpty() ? "" : "-" + header.violation().split(" ")[0];
        return (simpleName(header.target()) + invariant).replaceAll("[^A-Za-z0-9_.-]", "-");
    }

    /** Writes the test class into a source folder. An existing class is kept, as it replays the whole corpus. */
    public Path write(Path sources) {
        Path place = sources.resolve(testClass().replace('.', '/') + ".java");
        try {
            if (!Files.exists(place)) {
                Files.createDirectories(place.getParent());
                WholeFile.write(place, source());
            } else if (!Files.readString(place).contains("HeddleTest")) {
                throw new UsageException(
                        place + " exists and is not a Heddle test; leave --out out, and copy the test");
            }
            return place;
        } catch (IOException e) {
            throw new UsageException(
                    "cannot write " + place + " (" + FileErrors.in(sources, e)
                            + "); name another folder with --out DIR",
                    e);
        }
    }

    /** Returns the source of the test class. */
    public String source() {
        Header header = file.schedule().header();
        int dot = header.target().lastIndexOf('.');
        String type = header.target().substring(dot + 1).replace('$', '.') + ".class";
        String path = corpus.toString().replace('\\', '/');
        String options = "";
        String imports = "";
        if (header.network() != NetworkKind.FIFO) {
            options += ", network = NetworkModel." + header.network().name();
            imports = "import dev.heddle.api.NetworkModel;\n";
        }
        if (!path.equals("src/test/heddle")) {
            options += ", corpus = \"" + path + "\"";
        }
        String arguments = options.isEmpty() ? type : "value = " + type + options;
        return """
                package %s;

                %simport dev.heddle.junit.HeddleTest;

                /** Replays the schedules of %s that are about the scenario, then fuzzes it. */
                class %s {
                    @HeddleTest(%s)
                    void holds() {}
                }
                """.formatted(header.target().substring(0, dot), imports, path, simpleName(testClass()), arguments);
    }
}
