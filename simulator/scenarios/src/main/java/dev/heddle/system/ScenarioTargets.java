package dev.heddle.system;

import dev.heddle.api.ProcessScenario;
import dev.heddle.api.Scenario;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.api.Setup;
import dev.heddle.harness.invariant.CauseChain;
import dev.heddle.harness.invariant.Invariant;
import dev.heddle.harness.invariant.coverage.CodeUnderTest;
import dev.heddle.harness.run.Target;
import dev.heddle.harness.run.TargetFactory;
import dev.heddle.harness.schedule.NetworkKind;
import dev.heddle.harness.schedule.Similarity;
import dev.heddle.harness.world.WorldOptions;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.invariants.GeneralInvariants;
import dev.heddle.jvm.process.SimulatedJvm;
import dev.heddle.jvm.statics.StaticState;
import dev.heddle.loading.TargetClassPath;
import dev.heddle.system.definition.Definition;
import dev.heddle.system.definition.ScenarioMethods;
import dev.heddle.system.definition.ScenarioSetup;
import dev.heddle.system.property.PropertyCompiler;
import dev.heddle.system.reflection.Hooks;
import dev.heddle.system.scenario.DefinedScenario;
import dev.heddle.system.scenario.ListClient;
import dev.heddle.system.scenario.ScenarioExtension;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A factory that creates targets from a user's method that returns a {@link Scenario}.
 *
 * <p>Any scenario error is reported as an {@link IllegalArgumentException} with a one-line message.
 */
public final class ScenarioTargets implements TargetFactory {
    private final Class<?> type;
    private final Method method;
    private final Plugin plugin;
    private final List<ScenarioExtension> extensions;
    private final String name;
    private ScenarioSetup declared;

    private enum Remoting {
        FAST, REAL
    }

    /**
     * Finds the scenario in a class.
     *
     * @param method the name of the method that returns it, or an empty string if there is only one
     */
    public ScenarioTargets(Class<?> type, String method, Plugin plugin, List<? extends ScenarioExtension> extensions) {
        this.extensions = List.copyOf(extensions);
        this.plugin = plugin;
        this.type = type;
        this.method = find(type, method);
        this.method.setAccessible(true);
        name = type.getName() + "." + this.method.getName();
    }

    private static Method find(Class<?> type, String name) {
        Map<String, Method> scenarios = ScenarioMethods.of(type);
        if (!name.isEmpty()) {
            scenarios.keySet().retainAll(Set.of(name));
        } else if (scenarios.values().stream().anyMatch(scenario -> !scenario.isSynthetic())) {
            // A lambda is the default only in a class without a scenario method.
            scenarios.values().removeIf(Method::isSynthetic);
        }
        if (scenarios.isEmpty()) {
            throw new IllegalArgumentException(name.isEmpty()
                    ? type.getName() + " has no scenario: add a no-argument method that returns a "
                            + Scenario.class.getName()
                    : type.getName() + " does not have a no-argument method '" + name + "' that returns a "
                            + Scenario.class.getName());
        } else if (scenarios.size() > 1) {
            throw new IllegalArgumentException(type.getName() + " has several scenarios; specify one of them: "
                    + scenarios.keySet().stream().map(other -> type.getName() + "#" + other).sorted()
                            .collect(Collectors.joining(", ")));
        }
        return scenarios.values().iterator().next();
    }

    @Override
    public List<Bug> bugs() {
        return declared().knownBugs();
    }

    @Override
    public List<Option> options() {
        return declared().knownOptions();
    }

    /** Returns a setup in which the scenario has declared its bugs and options. */
    private ScenarioSetup declared() {
        if (declared == null) {
            ScenarioSetup setup = ScenarioSetup.on(NetworkKind.FIFO);
            try {
                SimulatedJvm.define(new StaticState(), type.getClassLoader(), () -> define(setup));
            } catch (IllegalArgumentException refused) {
                // The scenario rejects this setup. The error is reported when the target is created.
            }
            declared = setup;
        }
        return declared;
    }

    @Override
    public Target create(int nodes, NetworkKind network, List<String> bugs, SortedMap<String, String> options) {
        StaticState statics = new StaticState();
        return SimulatedJvm.define(
                statics, type.getClassLoader(),
                () -> create(new ScenarioSetup(nodes, network, bugs, options), statics));
    }

    private Target create(ScenarioSetup setup, StaticState statics) {
        ScenarioSpec spec = ScenarioSpec.ofMethod(() -> define(setup));
        Optional<ListClient.Factory> list =
                extensions.stream().flatMap(extension -> extension.listOf(spec).stream()).findFirst();
        Definition definition = PropertyCompiler.define(spec, list.map(ListClient.Factory::ofFile).orElse(List.of()));
        if (definition.hasList() && list.isEmpty()) {
            throw new IllegalStateException(
                    name + " has a list of requests, but no extension sends it; pass Extensions.ALL");
        }
        DefinedScenario scenario = new DefinedScenario(definition, type.getClassLoader(), statics, list);
        Target target = new ScenarioTarget(scenario, plugin, extensions);
        WorldOptions.checkNames(target.nodes());
        // Rejects an invalid weight, fraction or clock skew.
        target.preferences();
        checkInvariants(definition);
        return target;
    }

    private static void checkInvariants(Definition scenario) {
        List<String> ids =
                Stream.of(scenario.invariants, scenario.optional, GeneralInvariants.all(), scenario.selfChecks())
                        .flatMap(List::stream)
                        .map(invariant -> Hooks.required("the id of " + invariant.getClass().getName(), invariant::id))
                        .toList();
        Set<String> seen = new HashSet<>();
        for (Invariant invariant : scenario.invariants) {
            boolean isDuplicate = !seen.add(invariant.id());
            // Both repliesToEachCommand and repliesAgain report their violations under this id.
            if (isDuplicate && !invariant.id().equals("no-progress")) {
                throw new IllegalArgumentException(
                        "two properties are named '" + invariant.id() + "'; names must be unique");
            }
        }
        for (Invariant invariant : scenario.optional) {
            if (invariant.within() != null && invariant.within().compareTo(scenario.recoveryPhase()) > 0) {
                throw new IllegalArgumentException(
                        "the property '" + invariant.id() + "' needs a longer recovery phase than the scenario"
                                + " provides; extend the phase with recoversWithin(…),"
                                + " or pass the property to check(…)");
            }
        }
        for (String skipped : scenario.spec.skipped) {
            if (!ids.contains(skipped)) {
                throw new IllegalArgumentException(
                        "skipProperties: unknown property '" + skipped + "'" + Similarity.hint(skipped, ids));
            }
        }
    }

    private Scenario define(ScenarioSetup setup) {
        try {
            Object instance = Modifier.isStatic(method.getModifiers()) ? null : newInstance();
            Object[] arguments = Stream.of(method.getParameterTypes())
                    .map(parameter -> parameter == Setup.class ? setup : newInstance())
                    .toArray();
            Scenario scenario = (Scenario) method.invoke(instance, arguments);
            if (scenario == null) {
                throw new IllegalArgumentException(name + " returned null; return Scenario.of(…)");
            }
            if (scenario instanceof ProcessScenario processes) {
                Remoting remoting = setup.option("remoting", "'real' is the same as --real remoting", Remoting.FAST);
                if (remoting == Remoting.REAL) {
                    processes.realRemoting();
                }
            }
            return scenario;
        } catch (InvocationTargetException e) {
            if (e.getCause() instanceof IllegalArgumentException refused) {
                String causes = CauseChain.causes(refused, Throwable::toString);
                throw causes.isEmpty() ? refused : new IllegalArgumentException(refused.getMessage() + causes, refused);
            }
            throw refusal(name, e.getCause());
        } catch (IllegalAccessException e) {
            throw new IllegalStateException(e);
        }
    }

    private Object newInstance() {
        try {
            var constructor = type.getDeclaredConstructor();
            constructor.setAccessible(true);
            return constructor.newInstance();
        } catch (InvocationTargetException e) {
            throw refusal("the constructor of " + type.getName(), e.getCause());
        } catch (ReflectiveOperationException | LinkageError e) {
            throw new IllegalArgumentException(type.getName() + " cannot be instantiated: make the method "
                    + method.getName() + " static, or add a no-argument constructor", e);
        }
    }

    private static IllegalArgumentException refusal(String hook, Throwable thrown) {
        return new IllegalArgumentException(HookError.threw(hook, thrown).getMessage(), thrown);
    }

    @Override
    public Optional<CodeUnderTest> code() {
        return TargetClassPath.codeOf(type);
    }
}
