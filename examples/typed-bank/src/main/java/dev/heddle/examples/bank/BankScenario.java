package dev.heddle.examples.bank;

import static dev.heddle.api.Property.linearizable;
import static dev.heddle.api.Scenario.nodes;
import static dev.heddle.api.akka.Actors.node;
import static dev.heddle.api.akka.Actors.typedRef;

import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.examples.bank.Teller.Serve;
import java.util.List;

/** A bank with several branches and one account at the head office. Customer requests must be linearizable. */
final class BankScenario {
    Scenario bank(Setup setup) {
        boolean lostUpdate = setup.bug("lost-update", "the account accepts a balance computed from an outdated one");
        var head = node("head", n -> Account.create(!lostUpdate));
        var branches = nodes(setup.nodes(2) - 1, i -> node("b" + i, n -> Teller.create(n.typedRef("head"))));
        return Scenario.of(List.of(head), branches)
                .clientsAsk(branches,
                        (rng, customer) -> new Serve(rng.chance(0.3) ? 0 : rng.number(), typedRef(customer)))
                .check(linearizable(0, BankScenario::serve)
                        .replies(Teller.TRY_AGAIN::equals, Teller.UNKNOWN::equals));
    }

    /** Returns the balance after a request, or null if the reply contradicts that balance. */
    private static Integer serve(Integer balance, Object request, Object answer) {
        int after = balance + ((Serve) request).amount();
        return answer == null || answer.equals("balance " + after) ? after : null;
    }
}
