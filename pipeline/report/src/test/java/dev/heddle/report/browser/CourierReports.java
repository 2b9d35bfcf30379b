package dev.heddle.report.browser;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.FirstDifference;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.io.TempDir;

/** The base of tests that open the report of an execution of {@link Courier}. */
abstract class CourierReports extends Browsing {
    static final List<String> EXPLANATION = List.of("boot n1", "boot n2", "boot n3",
            "command c1 -> n1 red", "deliver c1 -> n1 red #1",
            "deliver n1 -> n2 Parcel{red} #1",
            "fire n3 Alarm #1",
            "command c1 -> n1 red", "deliver c1 -> n1 red #2",
            "crash n3",
            "deliver n1 -> n2 Parcel{red} #2",
            "recover n3",
            "partition n3 | n1 n2",
            "command c1 -> n2 lost", "deliver c1 -> n2 lost #1",
            "heal all",
            "command c1 -> n1 blue", "deliver c1 -> n1 blue #1",
            "deliver n1 -> n2 Parcel{blue} #1");
    static final int PASSED_ON = 5;
    static final int SECOND_PARCEL = 11;

    @TempDir
    Path directory;
    Page page;

    static RecordedExecution recorded(String name, List<String> lines) {
        Map<String, String> right = new TreeMap<>(Map.of("parcels", "1", "last", "Parcel{red}"));
        return recorded(name, lines, new FirstDifference(SECOND_PARCEL, "the-bug",
                "parcels 1 -> 2", "nothing changes", right));
    }

    static RecordedExecution recorded(String name, List<String> lines, FirstDifference difference) {
        SpaceTime execution = Courier.of(3).followed(NetworkKind.FIFO, lines);
        boolean broken = execution.violation() != null;
        Explanation explanation = broken
                ? new Explanation("load", List.of(), List.of(),
                        new Explanation.Conclusion(List.of(), false, difference, 0))
                : Explanation.NONE;
        return RecordedExecution.of(name, execution, explanation, file -> List.of());
    }

    Page opened(int width, int height, RecordedExecution... executions) throws IOException {
        return opened(width, height, null, executions);
    }

    Page opened(int width, int height, String search, RecordedExecution... executions) throws IOException {
        Path file = Files.writeString(directory.resolve("report.html"),
                new ReportPage(List.of(executions), "./heddle replay 'it''s'.schedule", search).html());
        page = opened(width, height, file);
        return page;
    }

    Page explanation() throws IOException {
        return opened(1400, 900, recorded("minimized", EXPLANATION));
    }

    String position() {
        return page.text("#position");
    }
}
