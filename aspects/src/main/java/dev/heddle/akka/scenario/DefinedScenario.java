package dev.heddle.akka.scenario;

import com.typesafe.config.Config;
import dev.heddle.api.Definition;
import dev.heddle.jvm.StaticState;

/**
 * A scenario whose method has run.
 *
 * @param config the configuration of the shared actor system, or the settings that override those of each process
 * @param loader the class loader of the application
 * @param statics the static state after the scenario's method has returned
 */
public record DefinedScenario(Definition definition, Config config, ClassLoader loader, StaticState statics) {}
