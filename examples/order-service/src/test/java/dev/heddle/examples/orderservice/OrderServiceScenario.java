package dev.heddle.examples.orderservice;

import dev.heddle.api.Fault;
import dev.heddle.api.HttpReply;
import dev.heddle.api.ProcessSpec;
import dev.heddle.api.Program;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import dev.heddle.api.States;
import dev.heddle.api.kafka.Kafka;
import dev.heddle.api.postgres.Postgres;
import java.time.Duration;
import java.util.List;
import java.util.function.Function;

/** Three nodes of the order service and two of billing, with their database and a broker. */
public final class OrderServiceScenario {
    private static final Duration RECOVERY = Duration.ofMinutes(3);

    private OrderServiceScenario() {}

    static Scenario scenario(Setup setup) {
        var kafka = Kafka.at("kafka:9092").topic("orders", 2);
        var database = Postgres.at("jdbc:postgresql://db:5432/shop").user("shop", "secret")
                .script("schema/postgres/postgres-create-schema.sql").script("schema.sql");
        var shops = Scenario.nodes(3, i -> shop("shop" + i, setup));
        var billing = Scenario.nodes(2, i -> billing("billing" + i, setup));
        Function<States, List<Object>> billed =
                s -> database.rows("SELECT order_id FROM invoices").stream().map(row -> row.get(0)).toList();
        var consumers = kafka.processing("orders", billed);
        return Scenario.processes(shops, billing)
                .uses(kafka, database)
                .clientsSend(shops, rng -> "POST /orders/o" + rng.number() + " " + rng.oneOf("ann", "bob", "eve"))
                .check(kafka.published("orders", RECOVERY, OrderServiceScenario::placed),
                        consumers.atLeastOnce(RECOVERY), consumers.atMostOnce())
                .tolerates(Fault.CRASH, Fault.PARTITION, Fault.SERVICE, Fault.SLOW_SERVICE);
    }

    /** Returns the orders that the service has confirmed to a client. */
    private static List<String> placed(States states) {
        return states.replies(HttpReply.class).stream().filter(answer -> answer.status() == 200)
                .map(answer -> answer.body().replace("placed ", "")).toList();
    }

    private static ProcessSpec shop(String name, Setup setup) {
        var shop = Scenario.process(name, OrderService::main).property("orders.await-acknowledgement",
                offIf(setup.bug("fire-and-forget", "the projection does not wait for Kafka")));
        return setup.bug("renamed-field", "an upgrade renames a field of an event")
                ? shop.upgradesFrom(
                        Program.inJars(OrderService.class.getName(), "target/v1-classes").beforeScenarioClassPath())
                : shop;
    }

    private static ProcessSpec billing(String name, Setup setup) {
        return Scenario.process(name, Billing::main)
                .property("billing.commit-after-billing",
                        offIf(setup.bug("early-commit", "billing commits its offset first")))
                .property("billing.idempotent", offIf(setup.bug("random-id", "each invoice gets a new id")));
    }

    private static String offIf(boolean mistake) {
        return mistake ? "off" : "on";
    }
}
