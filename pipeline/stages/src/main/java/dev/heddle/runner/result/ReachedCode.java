package dev.heddle.runner.result;

import dev.heddle.harness.invariant.Remark;
import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.invariant.coverage.SourceFile.Role;
import dev.heddle.harness.support.text.Quantity;
import java.util.List;

/**
 * The code that this process's executions have covered.
 *
 * @param executionData the contents of the JaCoCo data file
 */
public record ReachedCode(List<SourceFile> sources, byte[] executionData, List<Remark> remarks) {
    public static final ReachedCode NONE = new ReachedCode(List.of(), new byte[0], List.of());

    /** Returns a line such as {@code 120 of 150 lines ran at least in part; 2 handlers never ran}, or nothing. */
    public String summary() {
        if (sources.isEmpty()) {
            return "";
        }
        long handlers = count(Role.HANDLER);
        long catches = count(Role.CATCH);
        String missed =
                (handlers == 0 ? "" : Quantity.of(handlers, "handler")) + (handlers * catches > 0 ? " and " : "")
                        + (catches == 0 ? "" : Quantity.of(catches, "catch block"));
        return Quantity.of(sources.stream().mapToLong(SourceFile::reachedLines).sum()) + " of "
                + Quantity.of(sources.stream().mapToLong(file -> file.lines().size()).sum(), "line") + " ran"
                + (missed.isEmpty() ? "" : " at least in part; " + missed + " never ran");
    }

    private long count(Role role) {
        return sources.stream().flatMap(file -> file.unreached().stream()).filter(block -> block.role() == role)
                .count();
    }
}
