package dev.heddle.maven;

import dev.heddle.harness.schedule.Quantity;
import java.util.ArrayList;
import java.util.List;

/** Formats the CLI's JSON results as text. */
final class ResultText {
    private ResultText() {}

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
        if (isUsable(minimized)) {
            lines.add("minimized to " + minimized.text("length")
                    + (minimized.text("oneMinimal").equals("true") ? ", 1-minimal" : "") + ": "
                    + minimized.text("schedule"));
        }
        return lines;
    }

    /** Returns true if a schedule was saved and did not fail verification. */
    static boolean isUsable(ResultJson saved) {
        return saved.has("schedule") && !saved.text("verified").equals("false");
    }

    /** Returns one line for each check that a search without a find left out or undecided. */
    static List<String> caveats(ResultJson result) {
        List<String> lines = new ArrayList<>();
        result.texts("unchecked").forEach(clause -> lines.add("not checked: " + clause));
        result.object("undecided").fields().forEach((id, count) ->
                lines.add(id + ": undecided in " + Quantity.of(Long.parseLong(count.toString()), "execution")));
        return lines;
    }
}
