package dev.heddle.edits;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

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
        boolean meetsRate = 100 * edited(EditedReplay::isRight) >= REQUIRED_PERCENT * edited(cell -> true);
        return meetsRate && cells.stream().noneMatch(EditedReplay::hidesBug);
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
        List<EditedReplay> controls = cells.stream().filter(cell -> cell.edit() == HarmlessEdit.NONE).toList();
        lines.add("unedited: %d of %d right; %d gave 0 with the bug".formatted(
                controls.stream().filter(EditedReplay::isRight).count(), controls.size(),
                controls.stream().filter(EditedReplay::hidesBug).count()));
        lines.add("edited: %d of %d right; %d gave 0 with the bug"
                .formatted(edited(EditedReplay::isRight), edited(cell -> true), edited(EditedReplay::hidesBug)));
        lines.add("%s: %d%% of the edited pairs must be right, and none may give 0 with the bug"
                .formatted(passes() ? "passed" : "failed", REQUIRED_PERCENT));
        return lines;
    }

    private long edited(Predicate<EditedReplay> condition) {
        return cells.stream().filter(cell -> cell.edit() != HarmlessEdit.NONE).filter(condition).count();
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
