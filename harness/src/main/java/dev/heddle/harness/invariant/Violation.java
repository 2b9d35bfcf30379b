package dev.heddle.harness.invariant;

import dev.heddle.harness.schedule.StableText;
import dev.heddle.harness.secret.Secrets;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;

/**
 * A violated invariant.
 *
 * @param invariant the invariant's id
 * @param nodes the names of the nodes that violate it, in the order of the detail, without duplicates
 * @param kind a text that distinguishes violations of one invariant, without names of nodes (for an exception its class
 *     and top frame in the target), or empty
 * @param detail a one-line description
 * @param advice further lines, such as stacks and the way to switch off a check that the user did not ask for
 */
public record Violation(String invariant, List<String> nodes, String kind, String detail, String advice) {
    public Violation {
        Objects.requireNonNull(invariant, "invariant");
        nodes = List.copyOf(new LinkedHashSet<>(nodes));
        kind = StableText.of(kind);
        detail = Secrets.mask(StableText.of(detail));
        advice = Secrets.mask(advice);
    }

    /** Creates a violation without advice. */
    public Violation(String invariant, List<String> nodes, String kind, String detail) {
        this(invariant, nodes, kind, detail, "");
    }

    /** The suffix of {@link #kind} for an exception without a stack trace. It matches any location. */
    public static final String NOWHERE = "@?";

    /** Creates a violation without a kind. */
    public static Violation of(String invariant, List<String> nodes, String detail) {
        return new Violation(invariant, nodes, "", detail);
    }

    /** Returns a copy with the advice for a {@linkplain Invariant#builtIn built-in} invariant. */
    public Violation ofBuiltIn() {
        return new Violation(invariant, nodes, kind, detail, (advice.isEmpty() ? "" : advice + "\n")
                + "if this behavior is intended, add skipInvariants(\"" + invariant
                + "\") to the scenario, or use --skip-invariant " + invariant);
    }

    /** Returns true if the other violation has the same invariant and kind. */
    public boolean sameShape(Violation other) {
        return sameShape(other.shape());
    }

    /** Returns true if this violation matches the given {@link #shape}. */
    public boolean sameShape(String other) {
        return shape().equals(other) || covers(shape(), other) || covers(other, shape());
    }

    private static boolean covers(String shape, String other) {
        return shape.endsWith(NOWHERE)
                && (other + "@").startsWith(shape.substring(0, shape.length() - NOWHERE.length()) + "@");
    }

    /** Returns a one-line summary. */
    public String headline() {
        return invariant + " violated" + (nodes.isEmpty() ? "" : " by " + String.join(", ", nodes)) + ": " + detail;
    }

    /** Returns the shape: the invariant's id and the kind. Violations of equal shape count as the same bug. */
    public String shape() {
        return kind.isEmpty() ? invariant : invariant + " " + kind;
    }
}
