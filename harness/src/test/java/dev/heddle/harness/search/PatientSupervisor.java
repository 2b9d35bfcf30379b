package dev.heddle.harness.search;

/** A search that never ends early, and ignores all results. */
final class PatientSupervisor implements Supervisor {

    @Override
    public boolean needs(Job job) {
        return true;
    }

    @Override
    public boolean cancels(Job job) {
        return false;
    }

    @Override
    public boolean keepsGoingAfter(FailingExecution failing) {
        return false;
    }

    @Override
    public boolean goesPastViolations() {
        return false;
    }

    @Override
    public boolean accepts(String signature) {
        return false;
    }

    @Override
    public void count(Job job, Tally results) {}

    @Override
    public boolean found(Job job, FailingExecution failing) {
        return false;
    }
}
