package dev.heddle.runner;

/** A control for stopping a run early. */
public interface RunControl {
    /** The control for a run that is never stopped. */
    RunControl NONE = new RunControl() {
        @Override
        public boolean stopRequested() {
            return false;
        }

        @Override
        public void onStop(Runnable stopSoon) {
            // The run is never stopped.
        }
    };

    /** Returns true if the run was asked to stop. */
    boolean stopRequested();

    /** Returns true if a run that was asked to stop has no more time to explain its current failure. */
    default boolean isOverdue() {
        return stopRequested();
    }

    /** Sets the action that asks the current work to stop promptly. It must not block. */
    void onStop(Runnable stopSoon);
}
