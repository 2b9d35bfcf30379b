package dev.heddle.akka.shared;

import akka.actor.Actor;
import akka.actor.Props;
import akka.actor.Props$;
import dev.heddle.akka.actor.TypedActors;
import dev.heddle.api.akka.ActorFactory;
import dev.heddle.api.akka.NodeContext;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.reflection.Internals;
import java.lang.invoke.MethodType;
import java.lang.invoke.SerializedLambda;
import java.lang.reflect.Method;
import java.util.stream.Stream;
import scala.reflect.ClassTag$;

/**
 * The factory for a node's actor. Akka needs the actor's class before it creates the actor, so the class is
 * derived from the scenario's function.
 */
final class NodeActor {
    private final ActorFactory<?> factory;
    private final NodeContext node;
    private final Class<?> type;

    NodeActor(ActorFactory<?> factory, NodeContext node) {
        this.factory = factory;
        this.node = node;
        type = resultType(factory);
    }

    /** Returns the {@code Props} of a new actor. */
    @SuppressWarnings("unchecked")
    Props props() {
        if (Props.class.isAssignableFrom(type)) {
            return (Props) Hooks.required(hook(), this::create);
        } else if (TypedActors.isBehavior(type)) {
            return TypedActors.props(this::create);
        }
        Class<Actor> actor = Actor.class.isAssignableFrom(type) ? (Class<Actor>) type : Actor.class;
        // The Java API takes a different interface in Pekko 2.0.
        return Props$.MODULE$.apply(this::createClassic, ClassTag$.MODULE$.apply(actor));
    }

    private Actor createClassic() {
        Object created;
        try {
            created = factory.create(node);
        } catch (Exception e) {
            throw Internals.rethrow(e);
        }
        if (created instanceof Actor own) {
            return own;
        }
        throw HookError.wrong(hook(), "returned " + (created == null ? "null" : "a " + created.getClass().getName())
                + "; it must return a new actor, a Behavior or Props");
    }

    private String hook() {
        return "the factory for node '" + node.name() + "'";
    }

    private Object create() {
        try {
            return factory.create(node);
        } catch (RuntimeException e) {
            throw e;
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    /** Returns a function's declared return type, as inferred by the compiler. */
    private static Class<?> resultType(ActorFactory<?> factory) {
        try {
            Method serialized = factory.getClass().getDeclaredMethod("writeReplace");
            serialized.setAccessible(true);
            SerializedLambda lambda = (SerializedLambda) serialized.invoke(factory);
            ClassLoader loader = factory.getClass().getClassLoader();
            return MethodType.fromMethodDescriptorString(lambda.getInstantiatedMethodType(), loader).returnType();
        } catch (ReflectiveOperationException notALambda) {
            return Stream.of(factory.getClass().getMethods())
                    .filter(method -> method.getName().equals("create") && !method.isBridge())
                    .<Class<?>>map(Method::getReturnType)
                    .findFirst().orElse(Object.class);
        }
    }
}
