package dev.heddle.harness.order;

import dev.heddle.harness.delivery.Channel;
import dev.heddle.harness.delivery.Message;
import dev.heddle.harness.random.Mix64;
import dev.heddle.harness.random.Rng;
import dev.heddle.harness.world.World;

/** A policy that chooses the message with the lowest key. Ties go to the first message. */
abstract class FirstByKey implements DeliveryPolicy {
    final Rng rng;
    private final long salt;

    FirstByKey(Rng rng) {
        this.rng = rng;
        salt = rng.nextLong();
    }

    abstract long key(Message message);

    /** Called after a message has been chosen. Returns true to choose again. */
    abstract boolean chose(World world, Message message);

    @Override
    public final int message(World world, int count) {
        int first = first(world);
        // Choose again at most once, because there may be no other message.
        return chose(world, world.network().message(first)) ? first(world) : first;
    }

    private int first(World world) {
        int location = 0;
        int first = 0;
        long least = Long.MAX_VALUE;
        for (int c = 0; c < world.channelCount(); c++) {
            Channel channel = world.channel(c);
            for (int i = 0; i < channel.choices(); i++, location++) {
                long key = key(channel.get(i));
                if (key < least) {
                    least = key;
                    first = location;
                }
            }
        }
        return first;
    }

    /** Returns a non-negative random priority that depends only on the value and the execution. */
    final long priority(long of) {
        return Mix64.mix(salt, of) >>> 2;
    }

    /** Returns a value that identifies the message's channel. */
    static long channel(Message message) {
        return (long) message.from().id() << Integer.SIZE | message.to().id();
    }
}
