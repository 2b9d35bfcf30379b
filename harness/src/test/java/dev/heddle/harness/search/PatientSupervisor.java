package dev.heddle.harness.search;

/** A search that never ends early, and ignores failures. */
final class PatientSupervisor implements Worker.Supervisor {
    @Override
    public boolean needs(long number) {
        return true;
    }

    @Override
    public boolean isSuperseded(long number) {
        return false;
    }

    @Override
    public boolean accepts(String signature) {
        return false;
    }

    @Override
    public MissingEvidence missing(Tally tally) {
        return MissingEvidence.NONE;
    }

    @Override
    public void found(FailingExecution failing) {}
}
