package dev.heddle.harness.search.strategy;

import dev.heddle.harness.inject.command.CommandMove;
import dev.heddle.harness.world.World;

/** The parts of a round in simulated time that its {@link Nemesis} and its {@link SteadyClients} share. */
record RoundContext(World world, FuzzSettings settings, Round.Bounds bounds, CommandMove commands,
        ClientProgress progress) {}
