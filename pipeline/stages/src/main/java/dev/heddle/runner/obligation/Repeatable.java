package dev.heddle.runner.obligation;

import dev.heddle.harness.search.ledger.Claim;
import dev.heddle.harness.search.ledger.Ledger;
import java.util.stream.Stream;

/**
 * The obligation that equal serial runs of the listed requests end alike, so that they can serve as a specification.
 *
 * @param claim the comparison that needs them, or the serial runs that all comparisons need
 */
record Repeatable(Claim claim) implements Obligation {
    @Override
    public ObligationType type() {
        return ObligationType.REPEATABLE;
    }

    @Override
    public String subject() {
        return claim.subject();
    }

    @Override
    public Assessment assess(Observed observed) {
        String compared = claim instanceof Claim.SerialRuns ? "the requests" : "'" + subject() + "'";
        return observed.ledger().entry(claim).obstacle()
                .map(reason -> Assessment.refuted(this, compared + " cannot be compared with serial runs: " + reason))
                .orElseGet(() -> Assessment.met(this));
    }

    static Stream<Repeatable> allOf(Observed observed) {
        Ledger ledger = observed.ledger();
        Stream<Claim> obstructed =
                Stream.<Claim>concat(ledger.claims(Claim.Overlapped.class), ledger.claims(Claim.Restarted.class))
                        .filter(claim -> ledger.entry(claim).obstacle().isPresent());
        return Stream.concat(Stream.of(new Claim.SerialRuns()), obstructed).map(Repeatable::new);
    }
}
