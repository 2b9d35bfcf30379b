package dev.heddle.report.page;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.report.Courier;
import dev.heddle.report.SpaceTime;
import dev.heddle.report.explanation.Explanation;
import dev.heddle.report.explanation.Explanation.Line;
import dev.heddle.report.explanation.Explanation.Link;
import dev.heddle.report.explanation.Explanation.Mark;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ReportPageTest {
    private static final Link LINK = new Link(0, "", "", Mark.PLAIN);

    private static String page(String command) {
        SpaceTime execution = Courier.of(2)
                .followed(NetworkKind.FIFO, "boot n1", "boot n2", "command c1 -> n1 " + command,
                        "deliver c1 -> n1 " + command + " #1");
        List<Line> lines = List.of(new Line(4, "", command, command, "Desk.java:1", "Desk.java:1", true, LINK));
        Explanation explanation = new Explanation(command, lines, lines, Explanation.Conclusion.of(command));
        List<RecordedExecution> executions =
                List.of(RecordedExecution.of("found", execution, explanation, file -> List.of(command)));
        return new ReportPage(executions, "replay it", "index.html").html();
    }

    private static String only(String page, String pattern) {
        Matcher matcher = Pattern.compile(pattern, Pattern.DOTALL).matcher(page);
        assertTrue(matcher.find(), pattern);
        return matcher.group(1);
    }

    @Test
    void nothingIsAllowedButItsOwnScriptAndStyle() throws Exception {
        String page = page("go");
        String policy = only(page, "http-equiv=\"Content-Security-Policy\" content=\"([^\"]*)\"");
        assertEquals("default-src 'none'; script-src '" + hash(only(page, "<script>(.*)</script>")) + "'; style-src '"
                + hash(only(page, "<style>(.*?)</style>")) + "'; base-uri 'none'; form-action 'none'", policy);
        assertFalse(page.replace("http://www.w3.org/2000/svg", "")
                .matches("(?s).*(https?:|src=|href=|@import|url\\().*"));
    }

    private static String hash(String text) throws Exception {
        byte[] digest = MessageDigest.getInstance("SHA-256").digest(text.getBytes(StandardCharsets.UTF_8));
        return "sha256-" + Base64.getEncoder().encodeToString(digest);
    }

    @Test
    void contentsStayInTheData() {
        String hostile = "</script><script>alert(1)</script>@script@@style@$1<!--";
        String page = page(hostile);
        assertFalse(page.contains("alert(1)</script>"), "the contents have left the data");
        assertTrue(only(page, "<script type=\"application/json\" id=\"data\">(.*?)</script>")
                .contains("\\u003c/script>\\u003cscript>alert(1)\\u003c/script>@script@@style@$1\\u003c!--"));
        assertEquals(only(page("go"), "<script>(.*)</script>"), only(page, "<script>(.*)</script>"));
    }

    @Test
    void theSameExecutionGivesTheSameBytes() {
        assertEquals(page("go"), page("go"));
    }

    @ParameterizedTest
    @CsvSource({"12000, 1", "100, 15000"})
    void staysUnderFiveMegabytesAndKeepsTheExplainedSteps(int commands, int length) {
        List<String> events = new ArrayList<>(List.of("boot n1"));
        for (int i = 0; i < commands; i++) {
            events.add("command c1 -> n1 " + "x".repeat(length) + i);
        }
        Line line = new Line(commands / 2, "", "c1", "c1 orders", "Huge.java:1", "Huge.java:1", true, LINK);
        RecordedExecution execution = RecordedExecution.of("found", Courier.of(1).followed(NetworkKind.FIFO, events),
                new Explanation("", List.of(line), List.of(), Explanation.Conclusion.of()),
                file -> List.of("x".repeat(3_000_000)));
        String page = new ReportPage(List.of(execution, execution), "", null).html();
        assertTrue(page.getBytes(StandardCharsets.UTF_8).length < 5_000_000);
        for (int step : List.of(line.step(), line.step() + 1, events.size())) {
            assertTrue(page.contains("{\"step\":" + step + ",\"kind\""), "step " + step);
        }
    }

    @Test
    void requiresAtLeastOneExecution() {
        assertThrows(IllegalArgumentException.class, () -> new ReportPage(List.of(), "", null));
    }

    @Test
    void bidirectionalControlsAreShownAsEscapes() {
        String page = page("a\u202eb");
        assertFalse(page.contains("\u202e"));
        assertTrue(page.contains("a\\\\u202eb"));
    }
}
