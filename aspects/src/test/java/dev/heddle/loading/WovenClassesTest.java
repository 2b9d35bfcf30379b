package dev.heddle.loading;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.List;
import java.util.function.Function;
import java.util.function.Predicate;
import org.junit.jupiter.api.Test;

/** Checks the table that lets classes skip the weaver against all classes of akka-actor. */
class WovenClassesTest {

    @Test
    void noAdviceAppliesInTheClassesThatSkipTheWeaver() {
        ClassLoader parent = getClass().getClassLoader();
        Function<String, byte[]> classBytes = name -> Resources.bytes(parent, name + ".class");
        JoinPoints joinPoints = new JoinPoints(classBytes);
        LoadTimeWeaver weaver =
                new LoadTimeWeaver(Aspects.of(Library.AKKA, parent).names(), classBytes, (name, original, woven) -> {});
        Predicate<String> isAdvised = name -> {
            byte[] woven = weaver.weave(name.replace('/', '.'), classBytes.apply(name));
            return woven != null && weaver.isAdvised(woven);
        };
        try (ClassPath akka = ClassPath.open(akkaAndItsBridge())) {
            List<String> missed = akka.classNames().map(name -> name.replace('.', '/'))
                    .filter(name -> !joinPoints.mayOccurIn(name, JoinPoints.read(name, classBytes.apply(name))))
                    .filter(isAdvised)
                    .toList();

            assertEquals(List.of(), missed, "add what they have in common to the table in JoinPoints");
        }
        JoinPoints.REQUIRED.forEach(name -> assertTrue(isAdvised.test(name), name));
    }

    private static List<Path> akkaAndItsBridge() {
        return TestClassPath.newestAkka().stream()
                .filter(jar -> jar.getFileName().toString().matches("(akka-actor|scala-java8-compat)_.*"))
                .toList();
    }
}
