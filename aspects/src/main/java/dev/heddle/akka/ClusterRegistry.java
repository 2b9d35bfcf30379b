package dev.heddle.akka;

import akka.actor.ActorCell;
import akka.actor.ActorRefWithCell;
import akka.actor.InternalActorRef;
import dev.heddle.akka.cluster.ClusterView;
import dev.heddle.api.Definition;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Node;
import dev.heddle.harness.world.Port;

/** Maps the actors of one cluster node to their names in schedules. */
final class ClusterRegistry extends NodeRegistry {
    private static final String TYPED_ACTOR = "akka.actor.typed.internal.adapter.ActorAdapter";
    private static final String SHARD = "akka.cluster.sharding.Shard";
    private static final String SINGLETON_MANAGER = "akka.cluster.singleton.ClusterSingletonManager";
    private static final String REPLICATOR = "akka.cluster.ddata.Replicator";
    private static final String SYSTEM = "/system/";

    private final ClusterNode node;

    ClusterRegistry(Definition definition, Port port, ClusterNode node) {
        super(definition, port);
        this.node = node;
    }

    ClusterNode node() {
        return node;
    }

    @Override
    ClusterNode slot(Node own) {
        return node;
    }

    @Override
    boolean sharesSystem() {
        return false;
    }

    /** Akka's own actors handle their messages within a step. Their messages and timers belong to the node. */
    @Override
    Endpoint ownerOfInternalWork() {
        return node.endpoint();
    }

    @Override
    CellState identify(ActorCell cell) {
        String type = cell.props().actorClass().getName();
        String parent = typeOf(cell.parent());
        String path = cell.self().path().toStringWithoutAddress();
        String unique = parent.equals(SHARD) ? ClusterView.ENTITY + entity(path)
                : parent.equals(SINGLETON_MANAGER) ? ClusterView.SINGLETON + singleton(path)
                : "";
        boolean application = type.equals(TYPED_ACTOR)
                ? (path + "/").startsWith(USER) || !unique.isEmpty() || node.hasStarted(cell.self())
                        || belongsToApplication(cell.parent())
                : !type.startsWith("akka.");
        if (application) {
            node.runs(cell, unique);
            return new CellState(controller(), cell, node, port().endpoint(node.node(), nameOf("", path)));
        }
        if (type.equals(REPLICATOR) && parentPath(path).equals(SYSTEM)) {
            // The application's distributed data; sharding and the receptionist have replicators of their own.
            node.runs(cell, "");
        }
        return new CellState(controller(), cell);
    }

    private boolean belongsToApplication(InternalActorRef actor) {
        return actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell
                && controller().state(cell).slot != null;
    }

    private static String parentPath(String path) {
        return path.substring(0, path.lastIndexOf('/') + 1);
    }

    /** Returns the class name of an actor, or an empty text for the guardians' parent. */
    private static String typeOf(InternalActorRef actor) {
        return actor instanceof ActorRefWithCell ref && ref.underlying() instanceof ActorCell cell
                ? cell.props().actorClass().getName()
                : "";
    }

    /** Returns the name of a singleton, or the manager's name if the singleton has the default name. */
    private static String singleton(String path) {
        String[] names = path.split("/");
        String own = names[names.length - 1];
        return own.equals("singleton") ? names[names.length - 2] : own;
    }

    /** Returns the type and id of an entity, whose path is {@code …/TYPE/SHARD/ID}. */
    private static String entity(String path) {
        String[] names = path.split("/");
        return names[names.length - 3] + "/" + names[names.length - 1];
    }

    @Override
    String nameOf(String address, String path) {
        String owner = node.nameAt(address);
        String temporary = temporaryName(path);
        if (temporary != null) {
            return temporary.replaceFirst("/[0-9]+$", "");
        }
        String folder = (path + "/").startsWith(USER) ? USER : path.startsWith(SYSTEM) ? SYSTEM : "/";
        String below = path.substring(Math.min(path.length(), folder.length()));
        return below.isEmpty() ? owner : owner + "/" + below;
    }
}
