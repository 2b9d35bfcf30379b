package dev.heddle.akka.persistence;

import akka.actor.ExtendedActorSystem;
import akka.persistence.query.ReadJournalProvider;
import com.typesafe.config.Config;
import dev.heddle.jvm.lang.Instructions;
import dev.heddle.jvm.rewriting.Memory;
import dev.heddle.system.reflection.Internals;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.lang.reflect.Proxy;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The factory for read journals that are instances of the application's plugin classes but query the simulated
 * database.
 */
final class ReadJournals {

    private static final String PACKAGE = "akka.persistence.query.";
    /** The standard queries. Older versions lack some of them. */
    private static final List<String> INTERFACES = List.of(
            "%s.EventsByPersistenceIdQuery", "%s.CurrentEventsByPersistenceIdQuery", "%s.EventsByTagQuery",
            "%s.CurrentEventsByTagQuery", "%s.PersistenceIdsQuery", "%s.CurrentPersistenceIdsQuery",
            "%s.PagedPersistenceIdsQuery", "typed.%s.EventsBySliceQuery", "typed.%s.CurrentEventsBySliceQuery",
            "typed.%s.EventTimestampQuery", "typed.%s.LoadEventQuery");

    private ReadJournals() {}

    /**
     * Returns the provider of a plugin's read journals.
     *
     * @param name the path of the plugin's settings in {@code config}
     */
    static Object provider(DatabaseCalls database, ExtendedActorSystem system, Config config, String name) {
        SimulatedQueries queries = new SimulatedQueries(database, system, config, name);
        Class<?> plugin = load(config.getConfig(name).getString("class"));
        Object forScala = journal(plugin, "scaladsl", queries);
        Object forJava = journal(plugin, "javadsl", queries);
        database.readJournals().put(forScala, queries);
        database.readJournals().put(forJava, queries);
        return proxy(List.of(ReadJournalProvider.class),
                (provider, method, arguments) -> method.getName().startsWith("scala") ? forScala : forJava);
    }

    /**
     * Returns an instance of the plugin's own class, whose constructor has not run and whose methods an aspect
     * redirects. If there is no such class, returns an object that implements all standard queries.
     */
    private static Object journal(Class<?> plugin, String api, SimulatedQueries queries) {
        Class<?> own = Stream.ofNullable(plugin).flatMap(type -> Stream.of(type.getMethods()))
                .filter(method -> method.getName().equals(api + "ReadJournal")).map(Method::getReturnType)
                .filter(type -> !Modifier.isAbstract(type.getModifiers()))
                .filter(type -> Stream.of(type.getInterfaces()).anyMatch(one -> one.getName().startsWith(PACKAGE)))
                .findFirst().orElse(null);
        if (own != null) {
            // The constructor would initialize the class, and with it the fields that the aspect needs.
            Instructions.useStatics(own);
            return Memory.UNSAFE.allocateInstance(own);
        }
        return proxy(INTERFACES.stream().<Class<?>>map(one -> load(PACKAGE + one.formatted(api)))
                .filter(Objects::nonNull).toList(),
                (journal, method, arguments) -> method.getDeclaringClass() == Object.class
                        ? Internals.call(method, queries, arguments)
                        : queries.answer(method, arguments));
    }

    private static Object proxy(List<Class<?>> types, InvocationHandler handler) {
        return Proxy.newProxyInstance(ReadJournals.class.getClassLoader(), types.toArray(Class<?>[]::new), handler);
    }

    /** Returns a class, or null if it is not on the classpath. */
    private static Class<?> load(String name) {
        try {
            return Class.forName(name, false, ReadJournals.class.getClassLoader());
        } catch (ClassNotFoundException missing) {
            return null;
        }
    }
}
