package dev.heddle.runner.settings;

/** The task that an option serves. {@code --help} lists the options by task, in this order. */
public enum OptionGroup {
    SUBJECT("Choose what to test"),
    RUN("Control the run"),
    VERDICT("Decide what passes and what fails"),
    INJECTION("Inject faults"),
    SIMULATION("Simulate the network and the clock"),
    LENGTH("Set the length of each execution"),
    FAILURES("Keep and replay failures"),
    MACHINES("Use several machines"),
    OTHER_BUILD("Use a build tool other than Maven, Gradle or sbt"),
    OUTPUT("Choose the output");

    private final String heading;

    OptionGroup(String heading) {
        this.heading = heading;
    }

    public String heading() {
        return heading;
    }
}
