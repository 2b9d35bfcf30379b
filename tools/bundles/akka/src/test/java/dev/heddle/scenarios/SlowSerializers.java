package dev.heddle.scenarios;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.serialization.JSerializer;
import com.typesafe.config.ConfigFactory;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/**
 * Three nodes, of which the first sends parcels to the others. Serializing or deserializing the first parcel takes
 * three seconds. Each receiver prints its parcels, and the second of their arrival.
 */
public final class SlowSerializers {
    private static final int PARCELS = 3;

    /** @param slowIn "writing", "reading" or "nothing" */
    public record Parcel(int number, String slowIn) {}

    /** The serializer for parcels. */
    public static final class Packer extends JSerializer {
        private static final List<String> STAGES = List.of("nothing", "writing", "reading");

        @Override
        public int identifier() {
            return 7_007;
        }

        @Override
        public boolean includeManifest() {
            return false;
        }

        @Override
        public byte[] toBinary(Object message) {
            Parcel parcel = (Parcel) message;
            waitIn("writing", parcel);
            return new byte[] {(byte) parcel.number, (byte) STAGES.indexOf(parcel.slowIn)};
        }

        @Override
        public Object fromBinaryJava(byte[] bytes, Class<?> type) {
            Parcel parcel = new Parcel(bytes[0], STAGES.get(bytes[1]));
            waitIn("reading", parcel);
            return parcel;
        }

        private static void waitIn(String stage, Parcel parcel) {
            if (parcel.slowIn.equals(stage)) {
                LockSupport.parkNanos(TimeUnit.SECONDS.toNanos(3));
            }
        }
    }

    private SlowSerializers() {}

    static Scenario scenario(Setup setup) {
        String slowIn = setup.option("slow", "writing|reading", "the stage that waits", "writing");
        boolean selects = setup.option("via", "reference|selection", "how to send", "reference").equals("selection");
        return Scenario.processes(3, node -> {
            ActorSystem system = ActorSystem.create("app", ConfigFactory.parseString("""
                    akka {
                      remote.artery.canonical { hostname = 127.0.0.1, port = 700%d }
                      actor.provider = remote
                      actor.serializers.packer = "dev.heddle.scenarios.SlowSerializers$Packer"
                      actor.serialization-bindings."dev.heddle.scenarios.SlowSerializers$Parcel" = packer
                    }
                    """.formatted(node)));
            system.actorOf(receiver("n" + node), "receiver");
            if (node == 1) {
                Thread.sleep(10_000 - System.currentTimeMillis() % 60_000);
                send(system, slowIn, selects);
            }
        });
    }

    private static Props receiver(String node) {
        List<String> arrivals = new ArrayList<>();
        return Scripted.props((me, message) -> {
            if (message instanceof Parcel parcel) {
                arrivals.add(parcel.number + "@" + System.currentTimeMillis() / 1000 % 60);
                if (arrivals.size() == PARCELS) {
                    System.out.println(node + " " + String.join(" ", arrivals));
                }
            }
        });
    }

    private static void send(ActorSystem system, String slowIn, boolean selects) throws Exception {
        List<ActorRef> receivers = new ArrayList<>();
        for (int node = 2; node <= 3; node++) {
            receivers.add(system.actorSelection("akka://app@127.0.0.1:700" + node + "/user/receiver")
                    .resolveOne(Duration.ofSeconds(5)).toCompletableFuture().get());
        }
        for (int number = 1; number <= PARCELS; number++) {
            for (ActorRef receiver : receivers) {
                boolean isFirst = number == 1 && receiver.equals(receivers.get(0));
                Parcel parcel = new Parcel(number, isFirst ? slowIn : "nothing");
                if (selects) {
                    system.actorSelection(receiver.path()).tell(parcel, ActorRef.noSender());
                } else {
                    receiver.tell(parcel, ActorRef.noSender());
                }
            }
            Thread.sleep(10);
        }
    }
}
