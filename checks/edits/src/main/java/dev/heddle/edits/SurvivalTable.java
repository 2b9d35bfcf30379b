package dev.heddle.edits;

import java.util.ArrayList;
import java.util.List;

/** The exit codes of the replays, and the verdict on them. A program has no cell for an edit that did not change it. */
record SurvivalTable(List<String> programs, List<HarmlessEdit> edits, List<EditedReplay> cells) {
    private static final int REQUIRED_PERCENT = 95;

    /** The exit codes of one schedule after one edit. */
    record EditedReplay(String program, HarmlessEdit edit, int withBug, int withFix) {
        boolean isRight() {
            return withBug == 10 && withFix == 0;
        }

        boolean hidesBug() {
            return withBug == 0;
        }

        @Override
        public String toString() {
            return isRight() ? "ok" : withBug + "/" + withFix;
        }
    }

    boolean passes() {
        return meetsGoal(controls()) && meetsGoal(edited());
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        lines.add(row("", edits.stream().map(HarmlessEdit::toString).toList()));
        for (String program : programs) {
            lines.add(row(program, edits.stream().map(edit -> cell(program, edit)).toList()));
        }
        lines.add("");
        lines.add("ok: exit code 10 with the bug, and 0 with the fix; otherwise these two codes");
        lines.add("n/a: the edit changes nothing in the program, so the pair is not counted");
        lines.add("unedited: " + counts(controls()));
        lines.add("edited: " + counts(edited()));
        lines.add("%s: in both counts, %d%% must be right, and none may give 0 with the bug"
                .formatted(passes() ? "passed" : "failed", REQUIRED_PERCENT));
        return lines;
    }

    private List<EditedReplay> controls() {
        return cells.stream().filter(cell -> cell.edit() == HarmlessEdit.NONE).toList();
    }

    private List<EditedReplay> edited() {
        return cells.stream().filter(cell -> cell.edit() != HarmlessEdit.NONE).toList();
    }

    private static boolean meetsGoal(List<EditedReplay> pairs) {
        long right = pairs.stream().filter(EditedReplay::isRight).count();
        return 100.0 * right >= REQUIRED_PERCENT * pairs.size() && pairs.stream().noneMatch(EditedReplay::hidesBug);
    }

    private static String counts(List<EditedReplay> pairs) {
        return "%d of %d right; %d gave 0 with the bug".formatted(pairs.stream().filter(EditedReplay::isRight).count(),
                pairs.size(), pairs.stream().filter(EditedReplay::hidesBug).count());
    }

    private String cell(String program, HarmlessEdit edit) {
        return cells.stream().filter(cell -> cell.program().equals(program) && cell.edit() == edit)
                .map(EditedReplay::toString).findFirst().orElse("n/a");
    }

    private static String row(String name, List<String> columns) {
        StringBuilder row = new StringBuilder("%-14s".formatted(name));
        columns.forEach(column -> row.append("%-15s".formatted(column)));
        return row.toString().stripTrailing();
    }
}
