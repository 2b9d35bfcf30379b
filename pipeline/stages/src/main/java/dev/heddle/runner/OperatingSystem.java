package dev.heddle.runner;

/** The check with which each way into Heddle begins. The simulated JVM replaces system calls that Windows lacks. */
public final class OperatingSystem {
    /** The line for Windows. The launcher and the GitHub Action print it too, before they have a JVM. */
    public static final String USE_WSL = "Windows is not supported; run Heddle in WSL 2 (wsl --install)";

    private OperatingSystem() {}

    public static boolean isWindows() {
        return System.getProperty("os.name").startsWith("Windows");
    }

    /** Throws a {@link UsageException} on Windows. */
    public static void requireSupported() {
        if (isWindows()) {
            throw new UsageException(USE_WSL);
        }
    }
}
