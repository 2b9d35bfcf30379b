package dev.heddle.harness.coverage;

import java.util.List;
import java.util.SortedMap;

/**
 * The coverage of one source file.
 *
 * @param path the package and the name, such as {@code com/example/Cart.java}
 * @param text the lines of the file, or none if it was not found
 * @param lines the status of each line that has code, by its number from 1
 * @param unreached the blocks that never ran
 */
public record SourceFile(String path, List<String> text, SortedMap<Integer, Reach> lines, List<Block> unreached) {

    /** The part of a line that has run. */
    public enum Reach {
        NONE, SOME, ALL
    }

    /** The roles of a block, the most important first. */
    public enum Role {
        HANDLER, CATCH, OTHER
    }

    /** @param method the class and the method, such as {@code Cart.onCheckout(Checkout)} */
    public record Block(Role role, String method, int firstLine, int lastLine) {}

    /** Returns the number of lines of which some part has run. */
    public long reachedLines() {
        return lines.values().stream().filter(reach -> reach != Reach.NONE).count();
    }
}
