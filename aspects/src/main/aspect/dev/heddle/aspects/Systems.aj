package dev.heddle.aspects;

import akka.actor.ActorContext;
import akka.actor.ActorRef;
import akka.actor.ActorSystem;
import akka.actor.ActorSystemImpl;
import akka.actor.LocalActorRefProvider;
import akka.actor.SupervisorStrategy;
import com.typesafe.config.Config;
import dev.heddle.akka.Advice;
import dev.heddle.akka.jdk.Manifests;
import java.io.IOException;
import java.io.InputStream;
import java.net.URL;
import org.aspectj.lang.annotation.SuppressAjWarnings;

/** Advice on the start and the end of an actor system, and on the actors that Akka creates for itself. */
public aspect Systems {
    before() : execution(ActorSystemImpl.new(..)) {
        Advice.createsSystem();
    }

    ActorSystem.Settings around(Config config, String name) :
            call(ActorSystem.Settings.new(..)) && within(ActorSystemImpl) && args(*, config, name, *) {
        return proceed(Advice.config(config, name), name);
    }

    after(ActorSystemImpl system) returning : execution(* ActorSystemImpl.start()) && this(system) {
        Advice.systemCreated(system);
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    InputStream around(URL manifest) throws IOException :
            call(InputStream URL.openStream()) && target(manifest) && within(akka.util.ManifestInfo) {
        return Manifests.open(manifest);
    }

    /** Coordinated shutdown calls {@code finalTerminate}. */
    before() : execution(* ActorSystemImpl.terminate()) || execution(* ActorSystemImpl.finalTerminate()) {
        Advice.terminatesSystem();
    }

    /** Stops only the node if an actor throws an {@code Error}. The guardian would terminate the whole system. */
    boolean around(ActorContext supervisor, ActorRef child) :
            execution(boolean SupervisorStrategy.handleFailure(..)) && args(supervisor, child, ..) {
        return proceed(supervisor, child) || Advice.endsNode(supervisor, child);
    }

    /** Skips the default loggers in systems under test, because starting them blocks. */
    void around() : call(void akka.event.LoggingBus+.startDefaultLoggers(..)) && within(LocalActorRefProvider) {
        if (Advice.current() == null) {
            proceed();
        }
    }

    @SuppressAjWarnings("adviceDidNotMatch")
    before(Object id) : call(* *.createExtension(..)) && target(id)
            && (within(ActorSystemImpl) || within(akka.actor.typed.internal.ExtensionsImpl)) {
        Advice.createsExtension(id);
    }

    /** Records actors that the application starts with {@code systemActorOf}, to tell them from Akka's own. */
    @SuppressAjWarnings("adviceDidNotMatch")
    after() returning (Object actor) :
            call(* akka.actor.typed.ActorSystem+.systemActorOf(..)) && !within(akka..*) {
        Advice.startedActor(actor);
    }

    pointcut creatingInfrastructure() :
            execution(* ActorSystemImpl.systemActorOf(..)) || execution(* ActorSystemImpl.registerExtension(..));

    before() : creatingInfrastructure() {
        Advice.beginInfrastructure();
    }

    after() : creatingInfrastructure() {
        Advice.endInfrastructure();
    }
}
