package dev.heddle.examples.orderservice;

import dev.heddle.examples.orderservice.CustomerOrder.Command;
import dev.heddle.examples.orderservice.CustomerOrder.Get;
import dev.heddle.examples.orderservice.CustomerOrder.Place;
import dev.heddle.examples.orderservice.CustomerOrder.State;
import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.model.StatusCodes;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.japi.function.Function;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;

/**
 * One node of the order service. {@code POST /orders/ID} places an order for the customer in its body, and
 * {@code GET /orders/ID} returns the customer.
 */
public final class OrderService extends AllDirectives {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterSharding sharding;

    private OrderService(ActorSystem<?> system) {
        sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(CustomerOrder.KEY, entity -> new CustomerOrder(entity.getEntityId())));
    }

    public static void main(String[] arguments) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "orders");
        PekkoManagement.get(system).start();
        ClusterBootstrap.get(system).start();
        OrderPublisher.runInCluster(system);
        Http.get(system).newServerAt("0.0.0.0", system.settings().config().getInt("orders.port"))
                .bind(new OrderService(system).routes());
    }

    private Route routes() {
        return path(PathMatchers.segment("orders").slash(PathMatchers.segment()), id -> concat(
                post(() -> entity(Unmarshaller.entityToString(), customer -> place(id, customer))),
                get(() -> show(id))));
    }

    private Route place(String id, String customer) {
        return onSuccess(ask(id, replyTo -> new Place(customer, replyTo)), order -> complete("placed " + id));
    }

    private Route show(String id) {
        return onSuccess(ask(id, Get::new),
                order -> order.placed() ? complete(order.customer()) : complete(StatusCodes.NOT_FOUND, "no " + id));
    }

    private CompletionStage<State> ask(String id, Function<ActorRef<State>, Command> command) {
        return sharding.entityRefFor(CustomerOrder.KEY, id).ask(command, TIMEOUT);
    }
}
