package dev.heddle.debugger.command;

import java.util.List;
import java.util.function.Consumer;

/**
 * A debugger command.
 *
 * @param names the name, then its abbreviations
 * @param form the syntax
 * @param summary one line for the command list
 * @param details additional lines for the command's own help
 * @param action receives the arguments, without surrounding spaces
 */
record DebuggerCommand(
        List<String> names, String form, String summary, List<String> details, Consumer<String> action) {
    String name() {
        return names.get(0);
    }
}
