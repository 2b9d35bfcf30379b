package dev.heddle.cli;

import dev.heddle.runner.StatusDisplay;
import java.util.concurrent.Callable;
import picocli.CommandLine.ParentCommand;

/** A command of {@code heddle}. Calling it returns the exit code. */
abstract class Subcommand implements Callable<Integer> {
    @ParentCommand
    private CommandTree root;

    final Environment environment() {
        return root.environment;
    }

    final Output output() {
        return root.output;
    }

    final StatusDisplay status() {
        return root.environment.status();
    }
}
