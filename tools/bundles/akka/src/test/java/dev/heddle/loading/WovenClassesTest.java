package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks the annotations that let classes skip the weaver against all classes of akka-actor. */
@Tag("long")
class WovenClassesTest {

    @Test
    void noAdviceAppliesInTheClassesThatSkipTheWeaver() {
        ClassLoader parent = getClass().getClassLoader();
        Function<String, byte[]> classBytes = name -> Resources.bytes(parent, name + ".class");
        Aspects aspects = Aspects.of(Library.AKKA, parent);
        BiFunction<String, byte[], byte[]> weaver =
                WeaverLoader.newWeaver(aspects.names(), classBytes, (name, woven) -> {});
        Predicate<String> isAdvised = name -> {
            byte[] woven = weaver.apply(name.replace('/', '.'), classBytes.apply(name));
            return woven != null && ClassFile.mentions(woven, "aspectOf"::equals);
        };
        try (ClassPath akka = ClassPath.open(akkaAndItsBridge())) {
            List<String> missed = akka.classNames().map(name -> name.replace('.', '/'))
                    .filter(name -> !aspects.joinPoints().occurIn(name, classBytes.apply(name)))
                    .filter(isAdvised)
                    .toList();

            assertEquals(List.of(), missed, "name them in the @Advises of their advice, or narrow its pointcut");
        }
        assertTrue(isAdvised.test("akka/actor/ActorCell"));
    }

    private static List<Path> akkaAndItsBridge() {
        return TestClassPath.newestAkka().stream()
                .filter(jar -> jar.getFileName().toString().matches("(akka-actor|scala-java8-compat)_.*"))
                .toList();
    }
}
