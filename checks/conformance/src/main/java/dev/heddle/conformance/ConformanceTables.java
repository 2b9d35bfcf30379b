package dev.heddle.conformance;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/** The tables at the end of docs/conformance.md, which show the recorded counts. */
final class ConformanceTables {
    static final Path DOCUMENT = ActorLibrary.MODULE.getParent().resolveSibling("docs").resolve("conformance.md");
    private static final String MARK =
            "<!-- The rest of this file is written by checks/conformance/run real --record. -->\n";
    private static final String HEAD = """

            ### [%1$s.%2$s](../checks/conformance/src/main/java/dev/heddle/conformance/akka/%1$s/%2$s.java)

            | program | outcomes | Akka | Pekko |
            |---|---|--:|--:|
            """;

    private ConformanceTables() {}

    /** Returns the document with tables that are up to date. */
    static String document(List<ProgramMethod> programs) throws IOException {
        String old = Files.readString(DOCUMENT);
        StringBuilder text = new StringBuilder(old.substring(0, old.indexOf(MARK))).append(MARK);
        RecordedCounts akka = new RecordedCounts(ActorLibrary.AKKA);
        RecordedCounts pekko = new RecordedCounts(ActorLibrary.PEKKO);
        String subject = "";
        for (ProgramMethod program : programs) {
            if (!program.subject().equals(subject)) {
                subject = program.subject();
                text.append(HEAD.formatted(program.group(), subject));
            }
            text.append(String.join(" | ", "| " + program.method().getName(), String.join("<br>", program.allowed()),
                    cell(program, akka), cell(program, pekko) + " |\n"));
        }
        return text.toString();
    }

    private static String cell(ProgramMethod program, RecordedCounts recorded) {
        return program.allowed().stream()
                .map(outcome -> String.format(Locale.ROOT, "%,d", recorded.of(program).count(outcome)))
                .collect(Collectors.joining("<br>"));
    }
}
