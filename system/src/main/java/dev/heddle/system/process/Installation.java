package dev.heddle.system.process;

import dev.heddle.api.ApplicationMain;
import dev.heddle.harness.world.World;
import java.util.function.Function;

/**
 * A class path from which processes start.
 *
 * @param plugin creates the part of the class path's actor library that its processes share
 * @param main the main method of a program, or null for the scenario's class path
 */
public record Installation(
        ClassLoader loader, Function<World, Deployment> plugin, ApplicationMain.WithArguments main) {}
