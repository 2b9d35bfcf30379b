package dev.heddle.examples.cluster;

import static org.apache.pekko.http.javadsl.server.Directives.complete;
import static org.apache.pekko.http.javadsl.server.Directives.entity;
import static org.apache.pekko.http.javadsl.server.Directives.onSuccess;
import static org.apache.pekko.http.javadsl.server.Directives.path;
import static org.apache.pekko.http.javadsl.server.PathMatchers.segment;

import java.time.Duration;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.cluster.sharding.typed.javadsl.ClusterSharding;
import org.apache.pekko.cluster.sharding.typed.javadsl.Entity;
import org.apache.pekko.http.javadsl.Http;
import org.apache.pekko.http.javadsl.server.Route;
import org.apache.pekko.http.javadsl.unmarshalling.Unmarshaller;
import org.apache.pekko.management.cluster.bootstrap.ClusterBootstrap;
import org.apache.pekko.management.javadsl.PekkoManagement;

/** A node that sells seats over HTTP. {@code POST /seats/7} books seat 7 for the customer named in the body. */
public final class BoxOffice {
    private static final int PORT = 8080;
    private static final Duration TIMEOUT = Duration.ofSeconds(5);

    private BoxOffice() {}

    public static void main(String[] arguments) {
        ActorSystem<Void> system = ActorSystem.create(Behaviors.empty(), "theatre");
        PekkoManagement.get(system).start();
        ClusterBootstrap.get(system).start();
        ClusterSharding sharding = ClusterSharding.get(system);
        sharding.init(Entity.of(Seat.KEY, seat -> Seat.create(seat.getEntityId())));
        Http.get(system).newServerAt("0.0.0.0", PORT).bind(seats(sharding));
    }

    private static Route seats(ClusterSharding sharding) {
        return path(segment("seats").slash(segment()),
                seat -> entity(Unmarshaller.entityToString(),
                        customer -> onSuccess(sharding.entityRefFor(Seat.KEY, seat).<Booked>ask(
                                replyTo -> new Book(customer, replyTo), TIMEOUT),
                                booked -> complete(booked.customer()))));
    }
}
