package dev.heddle.akka.aspects;

import akka.actor.ActorRef;
import com.typesafe.config.Config;
import dev.heddle.akka.persistence.DatabaseAdvice;
import dev.heddle.akka.persistence.Queries;
import dev.heddle.loading.Advises;
import org.aspectj.lang.reflect.MethodSignature;

/**
 * Advice that gives persistent actors a simulated database instead of the application's. Type names end with a
 * wildcard, because their library may be missing.
 */
public aspect PersistenceCalls {
    @Advises(value = "akka.persistence.Persistence", method = "createPlugin")
    ActorRef around(Object persistence, String name, Config config) :
            execution(ActorRef akka.persistence.Persistenc*.*createPlugin(String, Config))
            && this(persistence) && args(name, config) {
        ActorRef simulated = DatabaseAdvice.plugin(persistence, name, config);
        return simulated == null ? proceed(persistence, name, config) : simulated;
    }

    /**
     * Treats each command as a separate handler run. After a write, a typed actor handles stashed commands in the same
     * call as the journal's reply.
     */
    @Advises(value = {"akka.persistence.typed.internal.Running$HandlingCommands",
        "akka.persistence.typed.state.internal.Running$HandlingCommands"}, method = "onCommand")
    before() : execution(* akka.persistence.typed..HandlingCommands.onCommand(..)) {
        DatabaseAdvice.beforeCommand();
    }

    @Advises(value = "akka.persistence.PersistencePlugin", method = "createPlugin",
            ifPresent = "akka.persistence.PersistencePlugin")
    Object around(Object registry, String name, Config config) :
            execution(* akka.persistence.PersistencePlug*.*createPlugin(String, Config))
            && this(registry) && args(name, config) {
        Object simulated = DatabaseAdvice.provider(registry, name, config);
        return simulated == null ? proceed(registry, name, config) : simulated;
    }

    /**
     * Redirects the methods of a read journal to the simulated queries. Applications cast a read journal to the class
     * of their plugin, so a proxy cannot replace it.
     */
    @Advises(value = {}, method = {}, implementing = "akka.persistence.query.")
    Object around(Object journal) : execution(public !static * *(..)) && !execution(* Object.*(..)) && this(journal)
            && within(akka.persistence.query.*dsl.ReadJourna*+) {
        Queries queries = DatabaseAdvice.queries(journal);
        return queries == null
                ? proceed(journal)
                : queries.answer(((MethodSignature) thisJoinPoint.getSignature()).getMethod(), thisJoinPoint.getArgs());
    }
}
