package dev.heddle.system.scenario;

import dev.heddle.jvm.statics.StaticState;
import dev.heddle.system.definition.Definition;
import java.util.Optional;

/**
 * A scenario whose method has run.
 *
 * @param loader the class loader of the application
 * @param statics the static state after the scenario's method has returned
 * @param list the sender of the scenario's list of requests, if it has one
 */
public record DefinedScenario(
        Definition definition, ClassLoader loader, StaticState statics, Optional<ListClient.Factory> list) {}
