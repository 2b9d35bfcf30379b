package dev.heddle.report.page;

import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.invariant.coverage.SourceFile.Block;
import dev.heddle.harness.invariant.coverage.SourceFile.Role;
import java.util.Comparator;
import java.util.List;

/** The handlers and {@code catch} blocks that never ran. Those in files where some code ran come first. */
public record UnreachedCode(String title, List<SourceFile> files) implements Section {

    /** The number of blocks shown before the rest are collapsed, and the number of lines shown per block. */
    private static final int MAX_SHOWN = 8;
    private static final int MAX_LINES = 2;

    private record Entry(SourceFile file, Block block) {}

    @Override
    public String body() {
        List<String> items = files.stream()
                .flatMap(file -> file.unreached().stream().map(block -> new Entry(file, block)))
                .filter(entry -> entry.block.role() != Role.OTHER)
                .sorted(Comparator.comparing((Entry entry) -> entry.file.reachedLines() == 0)
                        .thenComparing(entry -> entry.block.role()))
                .map(UnreachedCode::item).toList();
        int shown = Math.min(items.size(), MAX_SHOWN);
        String rest = shown == items.size() ? "" : "<details><summary>" + (items.size() - shown) + " more</summary>"
                + String.join("", items.subList(shown, items.size())) + "</details>";
        return String.join("", items.subList(0, shown)) + rest
                + "<p class=\"quiet\">All source files are at the end of this page: \u2713 ran, ~ partly ran, \u2717"
                + " never ran. As in JaCoCo, a line whose call always throws counts as not run.</p>";
    }

    private static String item(Entry entry) {
        SourceListing source = new SourceListing(entry.file);
        int line = entry.block.firstLine();
        String location = Document.escaped(entry.file.path().replaceAll(".*/", "")) + ":" + line;
        String heading = "<p>" + (entry.block.role() == Role.CATCH ? "catch block in " : "handler ") + "<b>"
                + Document.escaped(entry.block.method()) + "</b> ";
        return entry.file.text().isEmpty()
                ? heading + location + "</p>"
                : heading + "<a href=\"#" + source.anchor(line) + "\">" + location + "</a></p>"
                        + source.lines(line - 1, Math.min(entry.block.lastLine(), line + MAX_LINES - 1), false);
    }
}
