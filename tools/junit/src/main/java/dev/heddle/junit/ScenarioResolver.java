package dev.heddle.junit;

import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.HierarchyTraversalMode;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.DiscoverySelector;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.discovery.ClassSelector;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.engine.discovery.MethodSelector;
import org.junit.platform.engine.discovery.UniqueIdSelector;
import org.junit.platform.engine.support.discovery.SelectorResolver;

/** A resolver that discovers methods annotated with {@link HeddleTest}. */
final class ScenarioResolver implements SelectorResolver {
    static List<Method> methods(Class<?> type) {
        return Modifier.isAbstract(type.getModifiers()) ? List.of()
                : AnnotationSupport.findAnnotatedMethods(type, HeddleTest.class, HierarchyTraversalMode.TOP_DOWN);
    }

    @Override
    public Resolution resolve(ClassSelector selector, Context context) {
        Class<?> type = selector.getJavaClass();
        Set<DiscoverySelector> children = new LinkedHashSet<>();
        methods(type).forEach(method -> children.add(DiscoverySelectors.selectMethod(type, method)));
        // Build tools select only the outer class of @Nested tests.
        ReflectionSupport.findNestedClasses(type, HeddleEngine::isInner)
                .forEach(inner -> children.add(DiscoverySelectors.selectClass(inner)));
        return children.isEmpty() ? Resolution.unresolved()
                : context.addToParent(parent -> Optional.of(new ScenarioDescriptor(parent, type)))
                        .map(added -> Resolution.match(Match.exact(added, () -> children))).orElseThrow();
    }

    @Override
    public Resolution resolve(MethodSelector selector, Context context) {
        return resolve(selector.getJavaClass(), selector.getMethodName(), context);
    }

    /** Resolves the id of a class, a method or a test case, as when a failed test is rerun. */
    @Override
    public Resolution resolve(UniqueIdSelector selector, Context context) {
        List<UniqueId.Segment> segments = selector.getUniqueId().getSegments();
        ClassSelector type = DiscoverySelectors.selectClass(segments.get(1).getValue());
        return segments.size() == 2 ? resolve(type, context)
                : resolve(type.getJavaClass(), segments.get(2).getValue(), context);
    }

    private static Resolution resolve(Class<?> type, String name, Context context) {
        return methods(type).stream().filter(method -> method.getName().equals(name)).findFirst()
                .flatMap(method -> context.addToParent(() -> DiscoverySelectors.selectClass(type),
                        parent -> Optional.of(new ScenarioDescriptor(parent, type, method))))
                .map(added -> Resolution.match(Match.exact(added))).orElse(Resolution.unresolved());
    }
}
