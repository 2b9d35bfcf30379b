package dev.heddle.harness.invariant.coverage;

import java.util.List;
import java.util.SortedMap;

/**
 * The coverage of one source file.
 *
 * @param path the package and the name, such as {@code com/example/Cart.java}
 * @param text the lines of the file, or none if it was not found
 * @param lines the status of each line that contains code, by 1-based line number
 * @param unreached the blocks that never ran
 */
public record SourceFile(String path, List<String> text, SortedMap<Integer, Reach> lines, List<Block> unreached) {

    /** The extent to which a line was executed. */
    public enum Reach {
        NONE, SOME, ALL
    }

    /** The kinds of uncovered code block, most important first. */
    public enum Role {
        HANDLER, CATCH, OTHER
    }

    /** @param method the class and the method, such as {@code Cart.onCheckout(Checkout)} */
    public record Block(Role role, String method, int firstLine, int lastLine) {}

    /** Returns the number of lines that were at least partly executed. */
    public long reachedLines() {
        return lines.values().stream().filter(reach -> reach != Reach.NONE).count();
    }
}
