package dev.heddle.harness.invariant;

/** The system under test, as {@link Monitors} sees it. */
public interface MonitoredSystem {
    /** One monitor's view of the cluster. */
    interface MonitorView extends Cluster {
        /** Returns true if the monitor asked for states or commands and never received any. */
        boolean blank();
    }

    /** Returns a view that no monitor has read yet. */
    MonitorView newView();

    /** Returns true if the system did something that cannot be controlled, which makes any check meaningless. */
    boolean isUncontrolled();

    /** Returns true if a known defect excuses a violation that has just occurred, so that the execution goes on. */
    default boolean excuses(Violation violation) {
        return false;
    }

    /** Returns true if the violation of a property that the user has chosen is only a question, which it then asks. */
    default boolean asksAbout(Violation violation) {
        return false;
    }

    /** Reports an exception in an invariant's own code. Returns normally only if the invariant is not to blame. */
    void invariantThrew(String id, Throwable thrown);
}
