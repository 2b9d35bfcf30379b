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
    private static final String EXCUSED = ", excused";

    /** Returns the string that stands for all violations with this cause, also in a list of accepted failures. */
    public String signature() {
        return "known defect " + id;
    }

    /** Returns the signature of the violations that this defect excuses. Accepting only those hides no failure. */
    public String excusedSignature() {
        return signature() + EXCUSED;
    }

    /** Returns the signature of a defect, given its {@link #excusedSignature}. Returns any other string as it is. */
    public static String widened(String signature) {
        return signature.endsWith(EXCUSED) ? signature.substring(0, signature.length() - EXCUSED.length()) : signature;
    }

    /** Returns the lines that follow the headline of a violation with this cause. */
    public List<String> lines() {
        return List.of("this follows the " + signature() + ": " + mechanism, "remedy: " + remedy,
                "report: " + report);
    }
}
