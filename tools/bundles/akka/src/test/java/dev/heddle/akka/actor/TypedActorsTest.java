package dev.heddle.akka.actor;

import static org.junit.jupiter.api.Assertions.assertEquals;

import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

class TypedActorsTest {
    /** A second supervisor would catch what the first one throws, and stop an actor that really hangs. */
    @Test
    void aSupervisedActorGetsNoMoreSupervisorsThanWithTheJavaApi() throws Exception {
        assertEquals(supervisorsOf(behavior -> Adapter.props(behavior::get)),
                supervisorsOf(behavior -> TypedActors.props(behavior::get)));
    }

    /** Returns the number of supervisors around the handler of an actor that restarts after an exception. */
    private static long supervisorsOf(Function<Supplier<Behavior<String>>, Props> props) throws Exception {
        var stack = new CompletableFuture<List<StackTraceElement>>();
        Behavior<String> handler = Behaviors.receiveMessage(message -> {
            stack.complete(List.of(new Throwable().getStackTrace()));
            return Behaviors.same();
        });
        ActorSystem system = ActorSystem.create("supervisors");
        try {
            system.actorOf(props.apply(() -> Behaviors.supervise(handler).onFailure(SupervisorStrategy.restart())))
                    .tell("go", ActorRef.noSender());
            return stack.get(1, TimeUnit.MINUTES).stream()
                    .filter(frame -> frame.getClassName().endsWith("Supervisor"))
                    .count();
        } finally {
            system.terminate();
            system.getWhenTerminated().toCompletableFuture().get(1, TimeUnit.MINUTES);
        }
    }
}
