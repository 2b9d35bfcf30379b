package dev.heddle.loading;

import java.util.ArrayList;
import java.util.List;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.tree.AnnotationNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodNode;

/** The locations where the aspects apply, as listed in their {@link Advises} annotations. */
final class JoinPoints {
    private static final Set<String> COUNTERS =
            Set.of(AtomicInteger.class.descriptorString(), AtomicLong.class.descriptorString());

    private final List<JoinPoint> all = new ArrayList<>();
    private final List<JoinPoint> required = new ArrayList<>();
    /** The values of {@link Advises#implementing}, as internal names. */
    private final List<String> interfaces = new ArrayList<>();
    /** The values of {@link Advises#countersIn}, as internal names. */
    private final List<String> withCounters = new ArrayList<>();

    /**
     * One piece of advice in one class, or in the classes whose names have a common prefix.
     *
     * @param advice the name of the method that AspectJ generated for the advice
     * @param type the internal name
     */
    private record JoinPoint(String advice, String type, boolean prefix, List<String> methods, String ifPresent) {
        boolean isIn(String name) {
            return prefix ? name.startsWith(type) : name.equals(type);
        }
    }

    /** @param aspects the bytes of the aspect classes */
    JoinPoints(List<byte[]> aspects) {
        for (byte[] bytes : aspects) {
            ClassNode aspect = new ClassNode();
            new ClassReader(bytes).accept(aspect, ClassReader.SKIP_CODE);
            for (MethodNode method : aspect.methods) {
                if (method.name.matches("ajc\\$(before|after\\w*|around)\\$.*") && !method.name.endsWith("proceed")) {
                    add(aspect, method);
                }
            }
        }
    }

    private void add(ClassNode aspect, MethodNode advice) {
        AnnotationNode advises = Stream.ofNullable(advice.visibleAnnotations).flatMap(List::stream)
                .filter(annotation -> annotation.desc.equals(Advises.class.descriptorString())).findFirst()
                .orElseThrow(() -> new IllegalStateException("advice in " + aspect.name + " is missing @Advises"));
        values(advises, "implementing").forEach(prefix -> interfaces.add(prefix.replace('.', '/')));
        values(advises, "countersIn").forEach(prefix -> withCounters.add(prefix.replace('.', '/')));
        List<String> marker = values(advises, "ifPresent");
        for (String name : values(advises, "value")) {
            all.add(new JoinPoint(advice.name, name.replace('.', '/').replace("*", ""), name.endsWith("*"),
                    values(advises, "method"), marker.isEmpty() ? null : marker.get(0).replace('.', '/')));
            if (!values(advises, "optional").contains("true")) {
                required.add(all.getLast());
            }
        }
    }

    private static List<String> values(AnnotationNode annotation, String element) {
        int index = annotation.values.indexOf(element);
        Object value = index < 0 ? List.of() : annotation.values.get(index + 1);
        return value instanceof List<?> list ? list.stream().map(String::valueOf).toList() : List.of(value.toString());
    }

    /** Returns true if any advice applies in the class with this internal name and these bytes. */
    boolean occurIn(String name, byte[] bytes) {
        return all.stream().anyMatch(point -> point.isIn(name)) || ClassFile.interfaces(bytes).stream()
                .anyMatch(type -> interfaces.stream().anyMatch(type::startsWith))
                || (name.endsWith("$") && withCounters.stream().anyMatch(name::startsWith)
                        && ClassFile.mentions(bytes, COUNTERS::contains));
    }

    /** Returns true if {@link #requireAll} examines the class with this dotted name. */
    boolean areRequiredIn(String className) {
        String name = className.replace('.', '/');
        return required.stream().anyMatch(point -> point.isIn(name));
    }

    /**
     * Checks that every piece of advice applies to its library on a classpath.
     *
     * @param woven returns the woven bytes of a class by internal name
     * @throws LoadingException if any advice does not apply
     */
    void requireAll(ClassPath classPath, Function<String, byte[]> woven, String remedy) {
        NavigableSet<String> names = classPath.classNames().map(name -> name.replace('.', '/'))
                .collect(Collectors.toCollection(TreeSet::new));
        for (JoinPoint point : required) {
            String neighbor = neighbor(point, names);
            if (neighbor != null) {
                List<byte[]> classes = names.tailSet(point.type).stream().takeWhile(point::isIn).map(woven).toList();
                List<String> missing = point.methods.stream().filter(method -> !mention(classes, method)).toList();
                if (!missing.isEmpty() || !mention(classes, point.advice)) {
                    throw new LoadingException("Heddle cannot intercept "
                            + (missing.isEmpty() ? point.methods : missing).get(0) + " in "
                            + point.type.replace('/', '.') + " of " + classPath.find(neighbor + ".class").path()
                            + ", and so cannot control that library; " + remedy);
                }
            }
        }
    }

    /** Returns a class whose presence shows that the advice is needed on a classpath, or null. */
    private static String neighbor(JoinPoint point, NavigableSet<String> names) {
        if (point.ifPresent != null) {
            return names.contains(point.ifPresent) ? point.ifPresent : null;
        }
        String directory = point.type.substring(0, point.type.lastIndexOf('/') + 1);
        return names.tailSet(directory).stream().takeWhile(name -> name.startsWith(directory))
                .filter(name -> name.indexOf('/', directory.length()) < 0).findFirst().orElse(null);
    }

    /**
     * Returns true if any of the classes declares or calls a method. Scala prefixes the name of a private method with
     * the name of its class if another class calls the method.
     */
    private static boolean mention(List<byte[]> classes, String method) {
        return classes.stream().anyMatch(bytes -> ClassFile.mentions(
                bytes, constant -> constant.equals(method) || constant.endsWith("$$" + method)));
    }
}
