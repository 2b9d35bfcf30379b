package dev.heddle.runner.schedule;

import dev.heddle.harness.fuzz.CorpusPlace;
import dev.heddle.harness.fuzz.FileErrors;
import dev.heddle.harness.fuzz.RunDirectory;
import dev.heddle.harness.schedule.Header;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/**
 * A schedule kept in a corpus, and the JUnit test that replays it.
 *
 * @param testClass the test's qualified class name
 */
public record RegressionTest(ScheduleFile file, String testClass, Path corpus) {
    /** File names that are too general for a corpus. */
    private static final Set<String> PLAIN = Set.of(
            "found.schedule", "minimized.schedule", "unverified.schedule", "unverified-minimized.schedule");

    public static RegressionTest of(ScheduleFile file, String corpus) {
        String scenario = file.schedule().header().target();
        if (!scenario.contains(".")) {
            throw new UsageException(file.name() + " is about the bundled target '" + scenario
                    + "'; a JUnit test needs a scenario class: export a schedule of your own scenario");
        } else if (scenario.contains("#")) {
            throw new UsageException("cannot generate a test for the method " + scenario + "; copy " + file.name()
                    + " to " + corpus + ", where Heddle.check replays it");
        }
        return new RegressionTest(file, scenario.replaceAll("\\$.*", "") + "Test", Path.of(corpus));
    }

    /** Copies the schedule into the corpus unless it is there already. Returns its file. */
    public Path keep() {
        try {
            String text = Files.readString(Path.of(file.name()));
            CorpusPlace place = CorpusPlace.of(corpus, name(), text);
            if (!place.kept()) {
                Files.createDirectories(corpus);
                RunDirectory.writeWhole(place.file(), text);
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
        return (simple(header.target()) + invariant).replaceAll("[^A-Za-z0-9_.-]", "-");
    }

    /** Writes the test class into a source folder. An existing class is kept, as it replays the whole corpus. */
    public Path write(Path sources) {
        Path place = sources.resolve(testClass.replace('.', '/') + ".java");
        try {
            if (!Files.exists(place)) {
                Files.createDirectories(place.getParent());
                RunDirectory.writeWhole(place, source());
            } else if (!Files.readString(place).contains("HeddleTest")) {
                throw new UsageException(
                        place + " exists and is not a Heddle test; leave --out out, and copy the test");
            }
            return place;
        } catch (IOException e) {
            throw new UsageException(
                    "cannot write " + place + " (" + FileErrors.in(sources, e)
                            + "); name another folder with --out DIR", e);
        }
    }

    /** Returns the source of the test class. */
    public String source() {
        Header header = file.schedule().header();
        String scenario = header.target().replace('$', '.');
        String scenarioPackage = packageOf(header.target());
        List<String> lines = new ArrayList<>();
        if (!packageOf(testClass).isEmpty()) {
            lines.addAll(List.of("package " + packageOf(testClass) + ";", ""));
        }
        if (!scenarioPackage.equals(packageOf(testClass))) {
            lines.add("import " + header.target().replaceAll("\\$.*", "") + ";");
        }
        lines.add("import dev.heddle.junit.HeddleTest;");
        boolean udp = header.network() != NetworkKind.FIFO;
        if (udp) {
            lines.add("import dev.heddle.harness.schedule.NetworkKind;");
        }
        String type = scenario.substring(scenarioPackage.length() + 1) + ".class";
        String path = corpus.toString().replace('\\', '/');
        List<String> options = new ArrayList<>();
        if (udp) {
            options.add("network = NetworkKind." + header.network().name());
        }
        if (!path.equals("src/test/heddle")) {
            options.add("corpus = \"" + path + "\"");
        }
        String arguments = options.isEmpty() ? type : "value = " + type + ", " + String.join(", ", options);
        lines.addAll(List.of(
                "",
                "/** Replays the schedules of " + path + " that are about the scenario, then fuzzes it. */",
                "class " + simple(testClass) + " {",
                "    @HeddleTest(" + arguments + ")",
                "    void holds() {}",
                "}"));
        return String.join("\n", lines) + "\n";
    }

    private static String packageOf(String className) {
        return className.contains(".") ? className.substring(0, className.lastIndexOf('.')) : "";
    }

    private static String simple(String className) {
        return className.substring(Math.max(className.lastIndexOf('.'), className.lastIndexOf('$')) + 1);
    }
}
