package dev.heddle.report.browser;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Explanation.Conclusion;
import dev.heddle.report.explanation.LoadPlot;
import dev.heddle.report.explanation.OperationTimeline;
import dev.heddle.report.explanation.OperationTimeline.Bar;
import dev.heddle.report.explanation.SystemLog;
import dev.heddle.report.explanation.SystemLog.Entry;
import dev.heddle.report.explanation.SystemLog.Origin;
import dev.heddle.report.page.RecordedExecution;
import dev.heddle.report.page.ReportPage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the tabs with the system's log and with a workload's operations. */
class LogInChromium extends Browsing {
    private static final int LINES = 10_000;
    private static final int FAULT_LINE = 6;
    private static final int NEW_LINE = 7;

    private static final OperationTimeline OPERATIONS = new OperationTimeline(
            List.of(new Bar("c1", 1, 2, "append 7 on n1: ok", true), new Bar("c2", 2, 3, "read on n1: ok [7]", false),
                    new Bar("c2", 6, 7, "read on n2: ok []", true)),
            List.of(new Bar("n1", 0.5, 4, "n1", false), new Bar("n2", 4, 8, "n2", false)),
            List.of(new Bar("faults", 3, 3, "n1 crashes", false)));

    private static final LoadPlot PLOT = new LoadPlot(List.of(1.0, 2.0, 3.0, 4.0),
            List.of(new LoadPlot.Series("requests", List.of(2.0, 3.0, 1.0, 2.0))), List.of(),
            List.of(new LoadPlot.Series("median", Arrays.asList(4.0, 5.0, null, 900.0))),
            new LoadPlot.Marks(List.of(new LoadPlot.Span("n1 crashes", 2, 3.5)), Optional.empty()), "");

    @TempDir
    private Path directory;

    private static Entry entry(int number) {
        String time = number / 3 + ".000s";
        if (number == FAULT_LINE) {
            return new Entry(new Origin(1, time, "", "Heddle"), "FAULT", "n1 crashes", "", false);
        }
        String node = "n" + (number % 5 + 1);
        String text = number == NEW_LINE ? "<b>vote refused</b>" : "sending heartbeat " + number + " to all followers";
        return new Entry(new Origin(1, time, node, node), "DEBUG", text, "Raft.java:80 (tick)", number == NEW_LINE);
    }

    private Page opened() throws IOException {
        SystemLog log = new SystemLog(IntStream.range(0, LINES).mapToObj(LogInChromium::entry).toList(), List.of());
        Explanation explanation = new Explanation("lost", List.of(), List.of(), Conclusion.of("The end."))
                .with(Optional.of(OPERATIONS), log).with(PLOT);
        SpaceTime diagram = Courier.of(1).followed(NetworkKind.FIFO, "boot n1");
        RecordedExecution execution = RecordedExecution.of("minimized", diagram, explanation, file -> List.of());
        String html = new ReportPage(List.of(execution), "replay it", null).html();
        return opened(1280, 800, Files.writeString(directory.resolve("report.html"), html));
    }

    @Test
    void theLogHasAColumnForEachNodeAndAFilterThatKeepsTheFaults() throws IOException {
        Page page = opened();
        page.click("#log");
        page.screenshot(SCREENSHOTS.resolve("log-1280.png"));
        assertEquals(List.of("n1", "n2", "n3", "n4", "n5"), page.texts(".log-names b"));
        assertEquals(LINES - 1, page.count(".log-line"));
        page.evaluate("(input => { input.value = 'vote'; input.dispatchEvent(new Event('input')); })"
                + "(document.querySelector('.log-controls input'))");
        assertEquals(List.of("<b>vote refused</b>"), page.texts(".log-line.is-new span"));
        assertEquals(1, page.count(".log-line"));
        assertEquals(List.of("n1 crashes"), page.texts(".log-fault b"));
        assertReadable("log");
    }

    @Test
    void theLatencyHasAGapWhileAFaultIsShaded() throws IOException {
        Page page = opened();
        page.click("#plot");
        page.screenshot(SCREENSHOTS.resolve("workload-plot-1280.png"));
        assertEquals(List.of("Per second", "Latency in ms"), page.texts("figure.plot b"));
        assertEquals(2, page.count("polyline.queue-0"));
        assertEquals(List.of("n1 crashes", "n1 crashes"), page.texts("rect.span title"));
    }

    @Test
    void theOperationsHaveARowForEachClientAndShowWhoLed() throws IOException {
        Page page = opened();
        page.click("#operations");
        assertEquals(List.of("append 7 on n1: ok", "read on n2: ok []"), page.texts("rect.proof title"));
        assertEquals(List.of("n1", "n2"), page.texts("rect.reign title"));
        assertReadable("operations");
    }
}
