package dev.heddle.cli.option;

import dev.heddle.runner.process.Launch;
import picocli.CommandLine.Option;

/** The option that lets a run of existing tests pass without those that Heddle cannot run. */
public final class UnsupportedOption {
    private static final String NAME = "--accept-unsupported";

    @Option(names = NAME, description = "Let the run pass although Heddle cannot run some tests.")
    private boolean accepted;

    public boolean accepted() {
        return accepted;
    }

    /** Returns the setting as the user has to type it. */
    public static String setting() {
        return Launch.isInBuild() ? "-Dheddle.acceptUnsupported" : NAME;
    }
}
