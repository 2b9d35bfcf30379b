package dev.heddle.api;

import java.util.Arrays;
import java.util.List;

/** A scenario whose nodes are top-level actors of one actor system. Created by {@link Scenario#of}. */
public final class ActorScenario extends ScenarioBuilder<ActorScenario> {
    /** A property for scenarios whose nodes are actors. Every {@link Property} qualifies. */
    public interface ActorProperty {}

    ActorScenario(List<? extends NodeSpec<?>> nodes) {
        super(nodes);
    }

    /**
     * Lets messages take arbitrarily long and timers fire at any time, for a protocol that must be correct even then.
     * By default, messages have network latencies and timers fire when they are due.
     */
    public ActorScenario asynchronous() {
        spec.asynchronous = true;
        return this;
    }

    /** Adds ready-made properties, some of which need actors. */
    public ActorScenario check(ActorProperty... properties) {
        return check(Arrays.copyOf(properties, properties.length, Property[].class));
    }

    /** Adds properties that are checked only if the user selects them. Some of them need actors. */
    public ActorScenario checkOnRequest(ActorProperty... properties) {
        return checkOnRequest(Arrays.copyOf(properties, properties.length, Property[].class));
    }

    // Scala treats the overloads as ambiguous unless they are declared in the same class.

    @Override
    public ActorScenario check(Property... properties) {
        return super.check(properties);
    }

    @Override
    public ActorScenario checkOnRequest(Property... properties) {
        return super.checkOnRequest(properties);
    }
}
