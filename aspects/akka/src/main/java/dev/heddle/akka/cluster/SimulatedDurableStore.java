package dev.heddle.akka.cluster;

import akka.actor.ExtendedActorSystem;
import akka.actor.UntypedAbstractActor;
import akka.cluster.ddata.DurableStore.DurableDataEnvelope;
import akka.cluster.ddata.DurableStore.LoadAll$;
import akka.cluster.ddata.DurableStore.LoadAllCompleted$;
import akka.cluster.ddata.DurableStore.LoadData;
import akka.cluster.ddata.DurableStore.Store;
import akka.cluster.ddata.DurableStore.StoreReply;
import com.typesafe.config.Config;
import dev.heddle.akka.actor.ActorHost;
import dev.heddle.akka.internal.Payloads;
import dev.heddle.system.journal.StoredObject;
import java.util.Map;
import scala.collection.immutable.Map.Map1;

/** A store that keeps the durable part of Akka's distributed data on the node's simulated disk instead of in files. */
public final class SimulatedDurableStore extends UntypedAbstractActor {
    private final ExtendedActorSystem system = (ExtendedActorSystem) getContext().getSystem();
    private final Map<String, StoredObject> data;

    /** An {@link ActorHost} whose node has a disk. */
    public interface Host {

        /** Returns the serialized entries of a store. They survive crashes. */
        Map<String, StoredObject> durableData(String store);
    }

    /** Called by Akka, which passes the settings of the store that this one replaces. */
    public SimulatedDurableStore(Config unused) {
        data = ((Host) ActorHost.current()).durableData(getSelf().path().parent().toStringWithoutAddress());
    }

    @Override
    public void onReceive(Object request) {
        if (request instanceof LoadAll$) {
            load();
        } else if (request instanceof Store store) {
            store(store);
        } else {
            unhandled(request);
        }
    }

    private void load() {
        data.forEach((key, value) -> {
            DurableDataEnvelope loaded =
                    (DurableDataEnvelope) Payloads.read(system, value, () -> "the durable data " + key);
            getSender().tell(new LoadData(new Map1<>(key, loaded)), getSelf());
        });
        getSender().tell(LoadAllCompleted$.MODULE$, getSelf());
    }

    private void store(Store request) {
        data.put(request.key(), Payloads.serialized(system, request.data()));
        if (request.reply().isDefined()) {
            StoreReply reply = request.reply().get();
            reply.replyTo().tell(reply.successMsg(), getSelf());
        }
    }
}
