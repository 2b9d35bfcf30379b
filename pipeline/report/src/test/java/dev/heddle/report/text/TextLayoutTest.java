package dev.heddle.report.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import dev.heddle.report.explanation.Explanation;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class TextLayoutTest {
    private static final List<String> LINES = List.of(
            "mutex violated by n1, n2: both of them hold the lock",
            "    5.  4.000s  n1 gets Grant from n3, and takes the lock  A.java:1",
            "        … 12 steps omitted",
            "  805. 14.000s  n2 waits" + " ".repeat(80) + "A.java:22",
            "  806. 14.000s  n2 takes the lock too  A.java:3",
            "");

    @Test
    void wrappingStartsNoLineWithACommand() {
        assertEquals(List.of("n1 replies with a text that is long", "    :\\u003aerror::\\u001b"),
                new TextLayout(40, false).wrap(List.of("n1 replies with a text that is long ::error::\u001b")));
    }

    @Test
    void aLocationStaysWithItsQualifier() {
        assertEquals(List.of("1. n1 starts               near A.java:3"),
                new TextLayout(40, false).wrap(List.of("1. n1 starts  near A.java:3")));
    }

    @Test
    void stepsHangUnderTheirTextAndEndWithTheirLocation() {
        assertEquals("""
                mutex violated by n1, n2: both of them
                    hold the lock
                    5.  4.000s  n1 gets Grant from n3,
                                and takes the lock
                                                A.java:1
                        … 12 steps omitted
                  805. 14.000s  n2 waits       A.java:22
                  806. 14.000s  n2 takes the lock too
                                                A.java:3
                """, String.join("\n", new TextLayout(40, false).wrap(LINES)));
    }

    @Test
    void aLongValueInAStepBreaksAfterAComma() {
        assertEquals(List.of("… 7. db stores ('aaaaaaaaaaaaaaaaaaaa',", "     'bbbbbbbbbbbbbbbbbbbb')"),
                new TextLayout(40, false)
                        .wrap(List.of("… 7. db stores ('aaaaaaaaaaaaaaaaaaaa','bbbbbbbbbbbbbbbbbbbb')")));
    }

    @Test
    void anUnlimitedWidthKeepsLogicalLines() {
        assertEquals(LINES, new TextLayout(TextLayout.UNLIMITED, false).wrap(LINES));
    }

    @Test
    void commandsAndPathsAreNeverBroken() {
        String command = "./heddle replay 'my runs/found.schedule' --classpath classes";
        Path page = Path.of("my runs/with a rather long name/report.html");
        TextLayout layout = new TextLayout(40, false);
        layout.addCommand(command);
        layout.addPath(page.toAbsolutePath());
        assertEquals(List.of("replay it with:", "    " + command, "report: " + page),
                layout.wrap(List.of("replay it with: " + command, "report: " + page.toAbsolutePath())));
    }

    @Test
    void linksTakeNoColumns() {
        Explanation explanation = new Explanation("",
                List.of(new Explanation.Line(1, "", "", "", "A.java:3", "A.java:3", true, null)),
                List.of(), Explanation.NONE.conclusion());
        TextLayout layout = new TextLayout(40, true);
        layout.addLocations(explanation, name -> Optional.of(Path.of("/my code", name)));
        assertEquals(List.of("1. n1 waits" + " ".repeat(21)
                + "\u001b]8;;file:///my%20code/A.java\u001b\\A.java:3\u001b]8;;\u001b\\"),
                layout.wrap(List.of("1. n1 waits  A.java:3")));
    }
}
