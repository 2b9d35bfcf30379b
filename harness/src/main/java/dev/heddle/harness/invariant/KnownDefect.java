package dev.heddle.harness.invariant;

import java.util.List;

/**
 * A defect or a documented limit of the platform on which the application runs. It excuses only the built-in property
 * that it breaks. Any other violation that follows it is a failure, which names it.
 *
 * @param id a short name, such as {@code two-crashes}
 * @param mechanism a clause that says what the platform has done
 * @param remedy a clause that says what the user can do
 * @param report the page of Heddle's documentation that has the details
 */
public record KnownDefect(String id, String mechanism, String remedy, String report) {
    /** Returns the string that stands for all violations with this cause, also in a list of accepted failures. */
    public String signature() {
        return "known defect " + id;
    }

    /** Returns the lines that follow the headline of a violation with this cause. */
    public List<String> lines() {
        return List.of("this follows the " + signature() + ": " + mechanism, "remedy: " + remedy,
                "report: " + report);
    }
}
