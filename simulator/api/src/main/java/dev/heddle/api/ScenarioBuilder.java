package dev.heddle.api;

import dev.heddle.api.PropertySpec.Always;
import dev.heddle.api.PropertySpec.Condition;
import dev.heddle.api.PropertySpec.Eventually;
import dev.heddle.api.PropertySpec.Sometimes;
import dev.heddle.api.PropertySpec.Within;
import dev.heddle.api.ScenarioSpec.CommandSpec;
import java.time.Duration;
import java.time.Instant;
import java.util.Collection;
import java.util.List;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The methods of {@link Scenario}, with return types that preserve the scenario type in chained calls.
 *
 * @param <S> the kind of scenario
 */
public abstract sealed class ScenarioBuilder<S extends Scenario> implements Scenario
        permits ActorScenario, ProcessScenario {
    private static final int MAX_REQUESTS_PER_SECOND = 100_000;
    private static final Duration DEFAULT_RAMP_UP = Duration.ofSeconds(20);

    final ScenarioSpec spec;

    ScenarioBuilder(List<? extends NodeSpec<?>> nodes) {
        spec = new ScenarioSpec(nodes);
    }

    @SuppressWarnings("unchecked")
    private S self() {
        return (S) this;
    }

    S addServices(Service<?>[] services) {
        spec.services.addAll(List.of(services));
        Stream.of(services).forEach(service -> service.servers().forEach(spec::addServer));
        return self();
    }

    @Override
    public S uses(Service.Embedded<?>... services) {
        return addServices(services);
    }

    @Override
    public S clientsSend(NodeSpec<?> node, Commands.Generator... messages) {
        return clientsSend(List.of(node), messages);
    }

    @Override
    public S clientsSend(Commands.Generator... messages) {
        return clientsSend(spec.application(), messages);
    }

    @Override
    public S clientsSend(List<? extends NodeSpec<?>> to, Commands.Generator... messages) {
        for (Commands.Generator message : messages) {
            clientsAsk(to, (random, client) -> message.apply(random));
        }
        return self();
    }

    @Override
    public S clientsAsk(NodeSpec<?> node, Commands.AskGenerator... messages) {
        return clientsAsk(List.of(node), messages);
    }

    @Override
    public S clientsAsk(Commands.AskGenerator... messages) {
        return clientsAsk(spec.application(), messages);
    }

    @Override
    public S clientsAsk(List<? extends NodeSpec<?>> to, Commands.AskGenerator... messages) {
        Stream.of(messages).forEach(message -> spec.commands.add(new CommandSpec(List.copyOf(to), message)));
        return self();
    }

    @Override
    public S commandsInOrder(NodeSpec<?> node, Commands.Listed... commands) {
        return addListed(List.of(node), commands);
    }

    S addListed(List<? extends NodeSpec<?>> to, Commands.Listed[] commands) {
        for (Commands.Listed command : commands) {
            spec.listedCommands.add(new CommandSpec(List.copyOf(to), (random, client) -> command.apply(client)));
        }
        return self();
    }

    @Override
    public S workload(ClientWorkload workload) {
        if (spec.workload != null) {
            throw new IllegalArgumentException("the scenario already has a workload; write a scenario for each");
        }
        spec.workload = workload.settings;
        spec.services.add(workload.settings);
        return self();
    }

    @Override
    public S commandClasses(Class<?>... classes) {
        spec.commandClasses.addAll(List.of(classes));
        return self();
    }

    @Override
    public S commands(Commands value) {
        spec.customCommands.add(value);
        return self();
    }

    @Override
    public S clients(int value) {
        if (value < 1) {
            throw new IllegalArgumentException("clients must be positive, was " + value);
        }
        spec.clients = value;
        return self();
    }

    @Override
    public S maxCommands(int value) {
        if (value < 0) {
            throw new IllegalArgumentException("maxCommands must not be negative, was " + value);
        }
        spec.maxCommands = value;
        return self();
    }

    @Override
    public S load(int requestsPerSecond) {
        return load(requestsPerSecond, DEFAULT_RAMP_UP);
    }

    @Override
    public S load(int requestsPerSecond, Duration rampUp) {
        if (requestsPerSecond < 1 || requestsPerSecond > MAX_REQUESTS_PER_SECOND) {
            throw new IllegalArgumentException(
                    "load must be between 1 and 100,000 requests per second, was " + requestsPerSecond);
        }
        if (rampUp.isNegative() || rampUp.compareTo(Duration.ofHours(1)) > 0) {
            throw new IllegalArgumentException("the ramp-up of a load must be between 0 and 1 hour, was " + rampUp);
        }
        spec.load = new ScenarioSpec.LoadSpec(requestsPerSecond, rampUp);
        return self();
    }

    @Override
    public S readyWhen(Predicate<States> condition) {
        Objects.requireNonNull(condition, "readyWhen");
        spec.ready = spec.ready == null ? condition : spec.ready.and(condition);
        return self();
    }

    @Override
    public S runsFor(Duration time) {
        if (time.compareTo(Duration.ofMillis(1)) < 0 || time.compareTo(Duration.ofDays(365)) > 0) {
            throw new IllegalArgumentException("runsFor must be between 1 ms and 365 days, was " + time);
        }
        spec.runsFor = time;
        return self();
    }

    @Override
    public S rounds(int count) {
        if (count < 1) {
            throw new IllegalArgumentException("rounds must be positive, was " + count);
        }
        spec.rounds = count;
        return self();
    }

    @Override
    public S beginsAt(Instant date) {
        spec.beginsAt = Objects.requireNonNull(date, "beginsAt");
        return self();
    }

    @Override
    public S tolerates(Fault... faults) {
        return tolerates(List.of(faults));
    }

    @Override
    public S tolerates(Collection<Fault> faults) {
        spec.faults.addAll(faults);
        return self();
    }

    @Override
    public S atMost(int nodes, Loss loss, Duration recovery) {
        if (nodes < 1) {
            throw new IllegalArgumentException("atMost needs at least one node, was " + nodes
                    + "; to rule a fault out, do not tolerate it, or give it a weight of 0");
        }
        if (recovery.isZero()) {
            throw new IllegalArgumentException("atMost needs some time in which the system recovers, was 0");
        }
        spec.lossLimits.add(new ScenarioSpec.LimitSpec(nodes, Objects.requireNonNull(loss, "loss"),
                ScenarioSpec.deadline("recovery", recovery)));
        return self();
    }

    @Override
    public S weight(EventKind kind, double value) {
        spec.weights.put(kind, value);
        return self();
    }

    @Override
    public S maxClockSkew(Duration value) {
        spec.maxClockSkew = Objects.requireNonNull(value, "maxClockSkew");
        return self();
    }

    @Override
    public S corruptions(Function<Object, List<Object>> value) {
        spec.corruptions = Objects.requireNonNull(value, "corruptions");
        return self();
    }

    @Override
    public S recoversWithin(Duration within) {
        spec.recovery = ScenarioSpec.deadline("recoversWithin", within);
        return self();
    }

    @Override
    public S recoversWithin(Duration within, double share) {
        spec.recoveryShare = share;
        return recoversWithin(within);
    }

    @Override
    public S config(String hocon) {
        spec.configs.add(Objects.requireNonNull(hocon, "hocon"));
        return self();
    }

    @Override
    public S messageText(Function<Object, String> value) {
        spec.messageText = value;
        return self();
    }

    @Override
    public S always(String id, Predicate<States> property) {
        return check(new Always(named(id), new Condition(property)));
    }

    @Override
    public <M> S always(String id, Supplier<M> monitor, BiPredicate<M, States> property) {
        return check(new Always(named(id), Condition.of(monitor, property)));
    }

    @Override
    public S never(String id, Predicate<States> property) {
        return always(id, property.negate());
    }

    @Override
    public S sometimes(String id, Predicate<States> situation) {
        return check(new Sometimes(named(id), situation));
    }

    @Override
    public S eventually(String id, Duration within, Predicate<States> property) {
        return check(new Within(within, new Eventually(named(id), new Condition(property))));
    }

    @Override
    public <M> S eventually(String id, Duration within, Supplier<M> monitor, BiPredicate<M, States> property) {
        return check(new Within(within, new Eventually(named(id), Condition.of(monitor, property))));
    }

    @Override
    public S check(Property... properties) {
        spec.properties.addAll(List.of(properties));
        return self();
    }

    @Override
    public S checkOnRequest(Property... properties) {
        spec.optional.addAll(List.of(properties));
        return self();
    }

    @Override
    public S skipProperties(String... ids) {
        spec.skipped.addAll(List.of(ids));
        return self();
    }

    @Override
    public S skipProperties(Property.BuiltIn... properties) {
        return skipProperties(Stream.of(properties).map(Object::toString).toArray(String[]::new));
    }

    @Override
    public S ignoresFields(String... names) {
        spec.ignoredFields.addAll(List.of(names));
        return self();
    }

    @Override
    public S waives(String... obligations) {
        spec.waivers.addAll(List.of(obligations));
        return self();
    }

    @Override
    public S followersRefuseWith(Predicate<Object> refusal) {
        spec.followerRefusal = Objects.requireNonNull(refusal, "refusal");
        return self();
    }

    @Override
    public S accepts(String signature) {
        spec.accepted.add(Objects.requireNonNull(signature, "signature"));
        return self();
    }

    private static String named(@Nullable String id) {
        if (id == null) {
            throw new IllegalArgumentException(
                    "a property has no name; the first argument of always, never and eventually must not be null");
        }
        return id;
    }
}
