package dev.heddle.system.scenario;

import dev.heddle.jvm.statics.StaticState;
import dev.heddle.system.definition.Definition;

/**
 * A scenario whose method has run.
 *
 * @param loader the class loader of the application
 * @param statics the static state after the scenario's method has returned
 */
public record DefinedScenario(Definition definition, ClassLoader loader, StaticState statics) {}
