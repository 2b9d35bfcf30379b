package dev.heddle.harness.order;

import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;
import java.util.Arrays;

/**
 * Partial order sampling (Yuan, Yang, Gu, CAV 2018): each message has a random priority. Messages that race
 * with a delivered one, because they have the same receiver, get new priorities.
 */
final class Pos extends FirstByKey {
    /** The number of deliveries to each receiver, by its id. */
    private int[] turns = new int[16];

    Pos(Rng rng) {
        super(rng);
    }

    @Override
    long key(Message message) {
        int receiver = message.to().id();
        return priority(Mix64.mix(message.serial(), receiver < turns.length ? turns[receiver] : 0));
    }

    @Override
    boolean chose(World world, Message message) {
        int receiver = message.to().id();
        if (receiver >= turns.length) {
            turns = Arrays.copyOf(turns, receiver * 2);
        }
        turns[receiver]++;
        return false;
    }
}
