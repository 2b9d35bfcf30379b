package dev.heddle.canary;

/** Ends the JVM in the initializer of an enum, which runs only once for a class loader. */
public final class ExitsInEnum extends Canary {
    private enum Mode {
        ONLY;

        static {
            System.exit(1);
        }
    }

    public ExitsInEnum() {
        super(() -> Mode.ONLY);
    }
}
