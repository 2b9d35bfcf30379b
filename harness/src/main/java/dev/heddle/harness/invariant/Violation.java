package dev.heddle.harness.invariant;

import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.harness.support.text.Clause;
import dev.heddle.harness.support.text.StableText;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * A violated invariant.
 *
 * @param invariant the invariant's id
 * @param nodes the names of the nodes that violate it, in the order in which the detail mentions them, without
 *     duplicates
 * @param kind a string that distinguishes violations of one invariant, without node names (for an exception its class
 *     and top frame in the target), or empty
 */
public record Violation(String invariant, List<String> nodes, String kind, Description description) {
    /** The suffix of {@link #kind} for an exception without a stack trace. It matches any location. */
    public static final String NOWHERE = "@?";
    private static final String REFINEMENT = ": ";
    private static final Pattern LINE_NUMBER = Pattern.compile("(?<=\\.(?:java|scala|kt|groovy)):\\d+");

    /**
     * The wording of a violation, which is used only for output, and the facts behind it.
     *
     * @param detail one line
     * @param advice further lines, such as stacks and how to disable a check that the user did not ask for
     * @param defect the known defect from which the violation follows, if there is one
     */
    public record Description(String detail, String advice, Evidence evidence, Optional<KnownDefect> defect) {
        public Description {
            detail = Secrets.mask(StableText.of(detail));
            advice = Secrets.mask(advice);
        }

        /** Creates a description without a known defect. */
        public Description(String detail, String advice, Evidence evidence) {
            this(detail, advice, evidence, Optional.empty());
        }
    }

    public Violation {
        Objects.requireNonNull(invariant, "invariant");
        nodes = List.copyOf(new LinkedHashSet<>(nodes));
        kind = StableText.of(kind);
    }

    /** Creates a violation without advice or evidence. */
    public Violation(String invariant, List<String> nodes, String kind, String detail) {
        this(invariant, nodes, kind, new Description(detail, "", Evidence.NONE));
    }

    /** Creates a violation without a kind or evidence. */
    public static Violation of(String invariant, List<String> nodes, String detail) {
        return new Violation(invariant, nodes, "", detail);
    }

    /** Creates a violation without a kind. The values of the clause are its evidence. */
    public static Violation of(String invariant, List<String> nodes, Clause detail) {
        return of(invariant, nodes, detail.words()).with(Evidence.in(detail));
    }

    public String detail() {
        return description.detail;
    }

    public String advice() {
        return description.advice;
    }

    public Evidence evidence() {
        return description.evidence;
    }

    public Optional<KnownDefect> defect() {
        return description.defect;
    }

    /** Returns a copy that follows from a known defect, whose remedy replaces the advice. */
    public Violation causedBy(KnownDefect defect) {
        return new Violation(invariant, nodes, kind,
                new Description(detail(), String.join("\n", defect.lines()), evidence(), Optional.of(defect)));
    }

    public Violation with(Evidence evidence) {
        return new Violation(invariant, nodes, kind, new Description(detail(), advice(), evidence, defect()));
    }

    /** Returns a copy with the given field names or values as its evidence. */
    public Violation showing(String... values) {
        return with(new Evidence(List.of(values), List.of(), -1));
    }

    /** Returns a copy with the given {@linkplain Evidence#identifiers identifiers}. */
    public Violation identifiedBy(List<String> identifiers) {
        Evidence old = evidence();
        return with(new Evidence(old.values(), old.subjects(), old.operation(), identifiers, old.differences(),
                old.proof(), old.hasKindFromLog()));
    }

    /** Returns a copy with different wording for the same facts. */
    public Violation withWords(String detail, String advice) {
        return new Violation(invariant, nodes, kind, new Description(detail, advice, evidence(), defect()));
    }

    /** Returns a copy whose kind is narrower, by a string without node names. */
    public Violation refinedBy(String detail) {
        return new Violation(invariant, nodes, kind + REFINEMENT + detail, description);
    }

    /** Returns true if this violation has a schedule's recorded signature, or {@link #refinedBy refines} it. */
    public boolean isRecordedAs(String signature) {
        return sameSignature(signature) || signature().startsWith(signature + REFINEMENT);
    }

    /** Like {@link #isRecordedAs}, but ignores line numbers. Another violation in the same file may pass this test. */
    public boolean mayBeRecordedAs(String signature) {
        return isRecordedAs(signature) || withoutLines(signature()).equals(withoutLines(signature));
    }

    /** Removes the line numbers from the source locations in a signature, such as {@code Cart.java:41}. */
    public static String withoutLines(String signature) {
        return LINE_NUMBER.matcher(signature).replaceAll("");
    }

    /** Returns a copy with the advice for a {@linkplain Invariant#builtIn built-in} invariant. */
    public Violation ofBuiltIn() {
        return withWords(detail(), (advice().isEmpty() ? "" : advice() + "\n")
                + "if this behavior is intended, add skipProperties(\"" + invariant
                + "\") to the scenario, or use --skip-property " + invariant);
    }

    /** Returns true if the other violation has the same invariant and kind, and the same known defect or none. */
    public boolean sameSignature(Violation other) {
        return sameSignature(other.signature()) && defect().equals(other.defect());
    }

    /** Returns true if this violation matches the given {@link #signature}. */
    public boolean sameSignature(String other) {
        return signature().equals(other) || covers(signature(), other) || covers(other, signature());
    }

    private static boolean covers(String signature, String other) {
        return signature.endsWith(NOWHERE)
                && (other + "@").startsWith(signature.substring(0, signature.length() - NOWHERE.length()) + "@");
    }

    /** Returns a one-line summary. */
    public String headline() {
        return invariant + " violated" + (nodes.isEmpty() ? "" : " by " + String.join(", ", nodes)) + ": " + detail();
    }

    /**
     * Returns the failure signature: the invariant's id and the kind. Violations with the same signature count as the
     * same bug.
     */
    public String signature() {
        return kind.isEmpty() ? invariant : invariant + " " + kind;
    }
}
