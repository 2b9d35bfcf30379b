package dev.heddle.maven;

import java.util.ArrayList;
import java.util.List;

/** Formats the CLI's JSON results as text. */
final class Words {
    private Words() {}

    static String rejected(ResultJson rejected) {
        List<String> lines = new ArrayList<>();
        lines.add("fix: " + rejected.text("remedy"));
        lines.addAll(rejected.texts("stack"));
        return String.join("\n", lines);
    }

    static List<String> found(ResultJson found, ResultJson minimized) {
        List<String> lines = new ArrayList<>();
        lines.add("found in execution " + found.text("execution") + ", " + found.text("length") + ": "
                + found.text("schedule"));
        if (found.text("verified").equals("false")) {
            lines.add("not verified: a replay in a fresh JVM shows no violation, so the actors are not deterministic");
        }
        if (!minimized.text("schedule").isEmpty()) {
            lines.add("minimized to " + minimized.text("length")
                    + (minimized.text("oneMinimal").equals("true") ? ", 1-minimal" : "") + ": "
                    + minimized.text("schedule"));
        }
        return lines;
    }
}
