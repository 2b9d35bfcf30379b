package dev.heddle.scenarios;

import akka.actor.ActorRef;
import akka.actor.ActorSelection;
import akka.actor.ActorSystem;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;

/**
 * Two nodes. The second sends two parcels to one actor of the first, which prints their order. Deserializing the first
 * parcel takes three seconds, so the second one overtakes it if it has another lane.
 */
public final class Lanes {
    private Lanes() {}

    static Scenario scenario(Setup setup) {
        String[] ways = setup.option("via", "WAY WAY", "'reference' or 'selection', for each parcel", "").split(" ");
        String artery = setup.option("artery", "HOCON", "further settings of Artery", "");
        return Scenario.processes(2, node -> {
            ActorSystem system = ActorSystem.create("app", ConfigFactory.parseString("""
                    akka {
                      remote.artery.canonical { hostname = 127.0.0.1, port = 700%d }
                      remote.artery { %s }
                      actor.provider = remote
                      actor.serializers.packer = "dev.heddle.scenarios.SlowSerializers$Packer"
                      actor.serialization-bindings."dev.heddle.scenarios.SlowSerializers$Parcel" = packer
                    }
                    """.formatted(node, artery)));
            if (node == 1) {
                receive(system);
            } else {
                send(system, ways);
            }
        });
    }

    private static void receive(ActorSystem system) {
        CompletableFuture<Integer> first = new CompletableFuture<>();
        system.actorOf(Scripted.props((me, message) -> {
            if (message instanceof SlowSerializers.Parcel parcel && !first.complete(parcel.number())) {
                System.out.println(first.join() + " " + parcel.number());
            }
        }), "receiver");
    }

    private static void send(ActorSystem system, String[] ways) throws Exception {
        Thread.sleep(5_000);
        ActorSelection selection = system.actorSelection("akka://app@127.0.0.1:7001/user/receiver");
        ActorRef reference = selection.resolveOne(Duration.ofSeconds(5)).toCompletableFuture().get();
        for (int i = 0; i < ways.length; i++) {
            var parcel = new SlowSerializers.Parcel(i + 1, i == 0 ? "reading" : "nothing");
            if (ways[i].equals("selection")) {
                selection.tell(parcel, ActorRef.noSender());
            } else {
                reference.tell(parcel, ActorRef.noSender());
            }
        }
    }
}
