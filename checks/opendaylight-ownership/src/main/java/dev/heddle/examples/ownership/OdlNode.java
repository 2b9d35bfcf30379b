package dev.heddle.examples.ownership;

import akka.actor.ActorSystem;
import akka.actor.Props;
import com.typesafe.config.Config;
import com.typesafe.config.ConfigFactory;
import java.lang.reflect.Proxy;
import org.opendaylight.controller.cluster.akka.impl.ActorSystemProviderImpl;
import org.opendaylight.controller.cluster.common.actor.QuarantinedMonitorActor;
import org.opendaylight.controller.eos.akka.AkkaEntityOwnershipService;
import org.opendaylight.mdsal.binding.dom.codec.api.BindingCodecTree;
import org.opendaylight.mdsal.binding.dom.codec.api.BindingInstanceIdentifierCodec;
import org.opendaylight.mdsal.eos.dom.api.DOMEntityOwnershipService;

/** One of three controllers, with the settings of OpenDaylight's distribution. */
final class OdlNode {

    private OdlNode() {}

    /** Starts the controller with the given number (1 to 3), and returns its actor system. */
    @SuppressWarnings("try") // The service lives as long as the process.
    static ActorSystem start(int number) throws Exception {
        Config config = ConfigFactory.parseString("""
                akka.remote.artery.canonical { hostname = 127.0.0.1, port = 255%1$s }
                akka.cluster.roles = [member-%<s]
                akka.cluster.seed-nodes = ["%2$s1", "%<s2", "%<s3"]
                """.formatted(number, "akka://opendaylight-cluster-data@127.0.0.1:255"))
                .withFallback(ConfigFactory.parseResources("initial/factory-akka.conf").getConfig("odl-cluster-data"));
        ActorSystem system = new ActorSystemProviderImpl(OdlNode.class.getClassLoader(),
                QuarantinedMonitorActor.props(() -> {}), ConfigFactory.load(config)).getActorSystem();
        // The service needs the codecs only for the RPCs of its management interface.
        BindingCodecTree codecs = stub(BindingCodecTree.class, stub(BindingInstanceIdentifierCodec.class, null));
        DOMEntityOwnershipService service = new AkkaEntityOwnershipService(system, codecs) {};
        system.actorOf(Props.create(DeviceCandidate.class, () -> new DeviceCandidate(service)), "candidate");
        return system;
    }

    private static <T> T stub(Class<T> type, Object answer) {
        return type.cast(Proxy.newProxyInstance(
                type.getClassLoader(), new Class<?>[] {type}, (proxy, method, arguments) -> answer));
    }
}
