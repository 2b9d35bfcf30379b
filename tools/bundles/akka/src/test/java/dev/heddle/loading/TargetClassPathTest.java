package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotSame;
import static org.junit.jupiter.api.Assertions.assertSame;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.Scenario;
import java.io.IOException;
import java.net.URL;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.Callable;
import org.junit.jupiter.api.Test;

class TargetClassPathTest {

    @Test
    void weavesTheNewestAkka() throws Exception {
        deliversUnderControl(TestClassPath.newestAkka(), "2.6.21");
    }

    @Test
    void weavesTheOldestAkkaOnTheOlderScala() throws Exception {
        deliversUnderControl(TestClassPath.oldestAkka(), "2.6.0");
    }

    private static void deliversUnderControl(List<Path> akka, String version) throws Exception {
        try (TargetClassPath opened = TestClassPath.open(TestClassPath.withTestClasses(akka))) {
            URL jar = opened.load("akka.actor.ActorSystem").getProtectionDomain().getCodeSource().getLocation();
            assertTrue(jar.getPath().endsWith("-" + version + ".jar"), jar.getPath());
            assertEquals(version, opened.load("akka.actor.ActorSystem").getPackage().getImplementationVersion());
            Callable<?> scenario = (Callable<?>) opened.load("dev.heddle.sample.Delivery").getDeclaredConstructor()
                    .newInstance();

            assertEquals(List.of("hello", "controlled"), scenario.call());
        }
    }

    @Test
    void weavesOnTheThreadThatLoads() {
        try (TargetClassPath opened = TestClassPath.open(TestClassPath.newestAkka())) {
            opened.load("akka.dispatch.Dispatcher");

            assertEquals(List.of(), Thread.getAllStackTraces().keySet().stream()
                    .filter(thread -> thread.getContextClassLoader() == opened.loader()).toList());
        }
    }

    @Test
    void isolatesAkkaDependentClassesAndSharesTheRest() throws Exception {
        try (TargetClassPath opened = TestClassPath.open(TestClassPath.withTestClasses(TestClassPath.newestAkka()))) {
            for (String own : List.of("akka.actor.ActorRef", "scala.Option", "dev.heddle.akka.ActorPlugin",
                    Aspects.of(Library.AKKA, getClass().getClassLoader()).names().get(0), "org.slf4j.Logger",
                    "dev.heddle.sample.Delivery")) {
                assertSame(opened.loader(), opened.load(own).getClassLoader(), own);
            }
            assertNotSame(akka.actor.ActorRef.class, opened.load("akka.actor.ActorRef"));
            for (Class<?> shared : List.of(TargetClassPath.class, Scenario.class, String.class,
                    java.sql.Connection.class,
                    Test.class)) {
                assertSame(shared, opened.load(shared.getName()));
            }
        }
    }

    @Test
    void mixesNoConfigurationOfAnotherAkkaIntoTheOneUnderTest() throws IOException {
        try (TargetClassPath opened = TestClassPath.open(TestClassPath.oldestAkka())) {
            assertEquals(1, Collections.list(opened.loader().getResources("reference.conf")).size());
            assertEquals(1, Collections.list(opened.loader().getResources("version.conf")).size());
        }
    }

    @Test
    void hidesTheAkkaOfTheParentLoader() throws IOException {
        try (TargetClassPath opened = TestClassPath.open(TestClassPath.oldestAkka())) {
            assertThrows(ClassNotFoundException.class, () -> opened.loader().loadClass("akka.actor.typed.ActorRef"));
        }
    }

    @Test
    void cannotBeUsedAfterClose() {
        TargetClassPath opened = TestClassPath.open(TestClassPath.withTestClasses(TestClassPath.newestAkka()));
        opened.close();

        IllegalStateException refusal =
                assertThrows(IllegalStateException.class, () -> opened.load("dev.heddle.sample.Delivery"));

        assertTrue(refusal.getMessage().contains("closed"), refusal.getMessage());
    }
}
