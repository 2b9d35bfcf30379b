package dev.heddle.cli;

import dev.heddle.cli.targets.Catalog;
import dev.heddle.runner.process.FreshJvm;
import dev.heddle.runner.process.Interrupts;
import java.util.Map;

/** A main class with only the toy target, for tests that start a separate process. */
final class ToyMain {
    private ToyMain() {}

    public static void main(String[] arguments) {
        Main.start(arguments,
                new Environment(System.in, System.out, System.err, catalog(), freshJvm(), new Interrupts(), 1));
    }

    static Catalog catalog() {
        return new Catalog(Map.of("toy", ToyTargets.supplier()));
    }

    static FreshJvm freshJvm() {
        return new FreshJvm(ToyMain.class.getName());
    }
}
