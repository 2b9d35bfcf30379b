package dev.heddle.examples.shop;

import java.time.Duration;
import java.util.concurrent.CompletionStage;
import org.apache.pekko.Done;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.server.AllDirectives;
import org.apache.pekko.http.javadsl.server.PathMatchers;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;

/** One node of the shop. {@code POST /orders/ID} pays for an order; the body is its price in cents. */
public final class WebShop extends AllDirectives {

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    private final ClusterSharding sharding;

    private WebShop(ActorSystem<?> system) {
        sharding = ClusterSharding.get(system);
        Payments payments = new Payments(system);
        sharding.init(Entity.of(OrderEntity.KEY,
                entity -> Behaviors.setup(context -> new OrderEntity(context, entity.getEntityId(), payments))));
    }

    public static void main(String[] arguments) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "shop");
        PekkoManagement.get(system).start();
        ClusterBootstrap.get(system).start();
        Sales.start(system);
        Http.get(system).newServerAt("0.0.0.0", system.settings().config().getInt("shop.port"))
                .bind(new WebShop(system).routes());
    }

    private Route routes() {
        return post(() -> path(PathMatchers.segment("orders").slash(PathMatchers.segment()),
                id -> entity(Unmarshaller.entityToString(),
                        cents -> onSuccess(pay(id, Integer.parseInt(cents)), done -> complete("paid " + id)))));
    }

    private CompletionStage<Done> pay(String id, int cents) {
        return sharding.entityRefFor(OrderEntity.KEY, id).ask(replyTo -> new OrderEntity.Pay(cents, replyTo), TIMEOUT);
    }
}
