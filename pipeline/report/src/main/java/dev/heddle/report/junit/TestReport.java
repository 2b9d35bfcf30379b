package dev.heddle.report.junit;

import dev.heddle.harness.support.file.OutputFiles;
import dev.heddle.harness.support.text.BidiControls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test suite in the format that CI systems read.
 *
 * @param name the name of the suite and its file
 */
public record TestReport(String name, List<Case> cases) {
    /** The result of a test case. A skipped case has neither passed nor failed. */
    public enum Status {
        PASSED,
        FAILED,
        ERROR,
        SKIPPED
    }

    /**
     * A test case.
     *
     * @param message one line, empty if the case passed
     * @param text the details
     */
    public record Case(String name, double seconds, Status status, String message, String text) {}

    /** Returns the error messages. */
    public List<String> errors() {
        return cases.stream().filter(c -> c.status() == Status.ERROR).map(Case::message).toList();
    }

    /** Returns the file names for the given report names. */
    public static Set<String> fileNames(List<String> names) {
        return names.stream().flatMap(name -> Stream.of(xmlFile(name), markdownFile(name))).collect(Collectors.toSet());
    }

    /** Returns the name of a report's XML file. */
    public static String xmlFile(String name) {
        return "TEST-" + name + ".xml";
    }

    private static String markdownFile(String name) {
        return name + ".md";
    }

    /** Writes {@code TEST-<name>.xml} and {@code <name>.md}. */
    public void write(Path directory) throws IOException {
        writeXml(directory);
        OutputFiles.write(directory.resolve(markdownFile(name)), OutputFiles.COMMENT + "\n" + markdown());
    }

    /** Writes {@code TEST-<name>.xml}, in Surefire's report format. */
    public void writeXml(Path directory) throws IOException {
        OutputFiles.write(Files.createDirectories(directory).resolve(xmlFile(name)), xml());
    }

    public String xml() {
        List<String> lines = new ArrayList<>();
        lines.add("<?xml version=\"1.0\" encoding=\"UTF-8\"?>");
        lines.add(OutputFiles.COMMENT);
        lines.add(String.format(Locale.ROOT,
                "<testsuite name=\"%s\" time=\"%.3f\" tests=\"%d\" errors=\"%d\" skipped=\"%d\" failures=\"%d\">",
                escaped(name), cases.stream().mapToDouble(Case::seconds).sum(), cases.size(), count(Status.ERROR),
                count(Status.SKIPPED), count(Status.FAILED)));
        cases.forEach(c -> lines.add(xml(c)));
        lines.add("</testsuite>");
        return String.join("\n", lines) + "\n";
    }

    public long count(Status status) {
        return cases.stream().filter(c -> c.status() == status).count();
    }

    private String xml(Case c) {
        String head = String.format(Locale.ROOT, "  <testcase name=\"%s\" classname=\"%s\" time=\"%.3f\"",
                escaped(c.name()), escaped(name), c.seconds());
        if (c.status() == Status.PASSED) {
            return head + "/>";
        }
        String tag = switch (c.status()) {
            case FAILED -> "failure";
            case ERROR -> "error";
            default -> "skipped";
        };
        return head + ">\n    <" + tag + " message=\"" + escaped(c.message()) + "\">" + escaped(c.text()) + "</" + tag
                + ">\n  </testcase>";
    }

    /** Returns a section for a Markdown summary. */
    public String markdown() {
        StringBuilder text =
                new StringBuilder("## Heddle: " + Markdown.inline(name) + "\n\n| | test | |\n|---|---|---|\n");
        for (Case c : cases) {
            text.append("| ").append(c.status().name().toLowerCase(Locale.ROOT)).append(" | ")
                    .append(Markdown.inline(c.name()))
                    .append(" | ").append(Markdown.inline(c.message())).append(" |\n");
        }
        cases.stream().filter(c -> !c.text().isBlank()).forEach(c -> text.append("\n<details><summary>")
                .append(escaped(c.name())).append("</summary>\n\n").append(Markdown.block(c.text().strip()))
                .append("\n</details>\n"));
        return text.toString();
    }

    /** Escapes text for XML. Illegal characters become question marks. */
    private static String escaped(String text) {
        return BidiControls.escape(text).replace("&", "&amp;").replace("<", "&lt;").replace(">", "&gt;")
                .replace("\"", "&quot;").replace("\n", "&#10;").replace("\t", "&#9;")
                .replaceAll("[^\\x20-\\x{D7FF}\\x{E000}-\\x{FFFD}\\x{10000}-\\x{10FFFF}]", "?");
    }
}
