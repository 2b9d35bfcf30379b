package dev.heddle.cases;

import static dev.heddle.api.akka.Actors.node;

import akka.actor.AbstractActor;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import scala.Product;

/** A scenario that spreads secrets. */
class Logins {
    static final String PASSWORD = "CANARY one";
    static final String URL = "postgres://ann:CANARY2@db/shop";

    record Login(String password, int token, String requestToken, Account account) {}

    /** A case class, whose text has no keys. */
    static final class Account implements Product {
        private final String apiKey;

        Account(String apiKey) {
            this.apiKey = apiKey;
        }

        @Override
        public int productArity() {
            return 1;
        }

        @Override
        public Object productElement(int index) {
            return apiKey;
        }

        @Override
        public boolean canEqual(Object other) {
            return false;
        }

        @Override
        public String toString() {
            return "(" + apiKey + ")";
        }
    }

    static final class Gate extends AbstractActor {
        private String password = "";

        @Override
        public Receive createReceive() {
            return receiveBuilder().match(Login.class, login -> {
                System.out.println("connecting to " + URL);
                getSender().tell(login, getSelf());
                getSelf().tell(login.account(), getSelf());
            }).match(Account.class, account -> password = account.apiKey).build();
        }
    }

    /** Returns a scenario that fails only if the real values of its option and its command arrive. */
    Scenario scenario(Setup setup) {
        String apiKey = "CANARY3";
        String option = setup.option("password", "TEXT", "the forbidden password", "?");
        var gate = node("gate", n -> new Gate());
        return Scenario.of(gate)
                .clientsSend(gate,
                        rng -> new Login(PASSWORD, 3, "drawn-at-" + rng.between(1000, 1 << 30), new Account(apiKey)))
                .never("opened", s -> s.of(gate).password.equals(apiKey) && option.equals(apiKey));
    }
}
