package dev.heddle.scoreboard;

import java.util.List;
import java.util.stream.IntStream;

/**
 * A scoreboard row: a buggy program, or its correct counterpart.
 *
 * @param violations the prefixes of the failure signatures that identify the bug
 * @param command the search, without its seed
 */
record BugRow(Group group, String name, List<String> violations, Command command) {
    private static final int SEEDS = 5;

    enum Group {
        TUNING("tuning"), HELD_OUT("held-out"), CORRECT("correct");

        final String id;

        Group(String id) {
            this.id = id;
        }
    }

    /**
     * A {@code heddle} command.
     *
     * @param directory the working directory, relative to the repository root
     * @param executions the budget
     */
    record Command(String directory, List<String> arguments, int executions) {
        boolean isTest() {
            return arguments.get(0).equals("test");
        }

        /** Returns true if the program has other bugs too, past which the search goes on. */
        boolean keepsGoing() {
            return arguments.contains("--keep-going");
        }

        /** Returns the classpath, or else the bundled target, which determines the libraries that are loaded. */
        String libraries() {
            return arguments.stream().filter(word -> word.startsWith("--classpath=")).findFirst()
                    .orElse(arguments.get(1));
        }

        Command withExecutions(int budget) {
            return new Command(directory, arguments, budget);
        }
    }

    /** Returns the seeds with which this row is measured. */
    List<Integer> seeds() {
        return IntStream.rangeClosed(1, group == Group.CORRECT ? 1 : SEEDS).boxed().toList();
    }

    /** Returns true if a failure signature, such as {@code test-passes AssertionError@A.java:1}, matches this bug. */
    boolean isShownBy(String signature) {
        String parts = signature.replaceAll("[ @]", ":") + ":";
        return violations.stream().anyMatch(violation -> parts.startsWith(violation + ":"));
    }
}
