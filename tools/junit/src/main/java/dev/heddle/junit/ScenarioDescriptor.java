package dev.heddle.junit;

import java.lang.annotation.Annotation;
import java.lang.reflect.AnnotatedElement;
import java.lang.reflect.Method;
import java.util.LinkedHashSet;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.platform.commons.support.AnnotationSupport;
import org.junit.platform.commons.support.ReflectionSupport;
import org.junit.platform.engine.TestDescriptor;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.support.descriptor.AbstractTestDescriptor;
import org.junit.platform.engine.support.descriptor.ClassSource;
import org.junit.platform.engine.support.descriptor.MethodSource;

/** A method annotated with {@link HeddleTest}, or its class. */
final class ScenarioDescriptor extends AbstractTestDescriptor {
    final Class<?> testClass;
    final AnnotatedElement element;

    ScenarioDescriptor(TestDescriptor parent, Class<?> type) {
        super(parent.getUniqueId().append("class", type.getName()), type.getSimpleName(), ClassSource.from(type));
        testClass = type;
        element = type;
    }

    ScenarioDescriptor(TestDescriptor parent, Class<?> type, Method method) {
        super(parent.getUniqueId().append("method", method.getName()), method.getName() + "()",
                MethodSource.from(type, method));
        testClass = type;
        element = method;
    }

    @Override
    public Type getType() {
        return Type.CONTAINER;
    }

    @Override
    public String getLegacyReportingName() {
        return element instanceof Method ? getDisplayName() : testClass.getName();
    }

    @Override
    public boolean mayRegisterTests() {
        return element instanceof Method;
    }

    @Override
    public Set<TestTag> getTags() {
        Set<TestTag> tags = new LinkedHashSet<>(getParent().map(TestDescriptor::getTags).orElse(Set.of()));
        ofJupiter("Tag").ifPresent(type -> {
            Method value = ReflectionSupport.findMethod(type, "value").orElseThrow();
            scopes().flatMap(scope -> AnnotationSupport.findRepeatableAnnotations(scope, type).stream())
                    .forEach(tag -> tags.add(TestTag.create((String) ReflectionSupport.invokeMethod(value, tag))));
        });
        return tags;
    }

    boolean isDisabled() {
        return ofJupiter("Disabled")
                .filter(type -> scopes().anyMatch(scope -> AnnotationSupport.isAnnotated(scope, type))).isPresent();
    }

    /** Returns the elements whose annotations apply. For an inner class, these include its outer classes. */
    private Stream<AnnotatedElement> scopes() {
        return Stream.iterate(element, Objects::nonNull,
                scope -> scope instanceof Class<?> type && HeddleEngine.isInner(type)
                        ? type.getEnclosingClass() : null);
    }

    /** Returns a Jupiter annotation type, which may be missing from the project's classpath. */
    private static Optional<Class<? extends Annotation>> ofJupiter(String name) {
        return ReflectionSupport.tryToLoadClass("org.junit.jupiter.api." + name).toOptional()
                .map(type -> type.asSubclass(Annotation.class));
    }

    /** Adds a test case for this method. Reports name it like an invocation of a parameterized test. */
    TestDescriptor addCase(String name) {
        String numbered = getDisplayName() + "[" + (getChildren().size() + 1) + "]";
        var test = new AbstractTestDescriptor(getUniqueId().append("case", name), name, getSource().orElseThrow()) {
            @Override
            public Type getType() {
                return Type.TEST;
            }

            @Override
            public String getLegacyReportingName() {
                return numbered;
            }
        };
        addChild(test);
        return test;
    }
}
