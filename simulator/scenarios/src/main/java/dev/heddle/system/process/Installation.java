package dev.heddle.system.process;

import dev.heddle.api.ApplicationMain;
import dev.heddle.harness.world.World;
import java.util.function.Function;

/**
 * A classpath from which processes start.
 *
 * @param plugin creates the actor library state shared by the processes on this classpath
 * @param main the main method of a program, or null for the scenario's classpath
 */
public record Installation(
        ClassLoader loader, Function<World, Deployment> plugin, ApplicationMain.WithArguments main) {}
