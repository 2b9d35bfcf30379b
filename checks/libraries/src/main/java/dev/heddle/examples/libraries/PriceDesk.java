package dev.heddle.examples.libraries;

import java.time.Duration;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentSkipListSet;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.ActorSystem;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.javadsl.AbstractBehavior;
import org.apache.pekko.actor.typed.javadsl.ActorContext;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.actor.typed.javadsl.Receive;

/** An actor that quotes prices to customers. During its first few seconds, it also looks up some prices by itself. */
public final class PriceDesk extends AbstractBehavior<PriceDesk.Command> {
    private static final int ROUNDS = 12;

    sealed interface Command {}

    record Ask(int product, ActorRef<Price> replyTo) implements Command {}

    record Price(int product, int cents) {}

    private record Round(int number) implements Command {}

    private record Found(Ask ask, Integer cents, Throwable failure) implements Command {}

    /** The kinds of work that the library has done, on any thread. */
    final Set<String> done;
    int wrongPrices;
    private final Prices prices;

    private PriceDesk(ActorContext<Command> context, Prices prices, Set<String> done) {
        super(context);
        this.prices = prices;
        this.done = done;
        context.getSelf().tell(new Round(1));
    }

    /** Starts the library on the main thread, and then the actor. */
    public static void main(String... arguments) {
        Set<String> done = new ConcurrentSkipListSet<>();
        Prices prices = PriceSource.valueOf(arguments[0].toUpperCase(Locale.ROOT)).prices.apply(done::add);
        ActorSystem.create(Behaviors.<Command>setup(context -> new PriceDesk(context, prices, done)), "shop");
    }

    /** Returns an actor that starts the library itself. */
    static Behavior<Command> create(PriceSource library) {
        return Behaviors.setup(context -> {
            Set<String> done = new ConcurrentSkipListSet<>();
            return new PriceDesk(context, library.prices.apply(done::add), done);
        });
    }

    @Override
    public Receive<Command> createReceive() {
        return newReceiveBuilder()
                .onMessage(Ask.class, this::lookUp)
                .onMessage(Round.class, this::lookAround)
                .onMessage(Found.class, this::answer)
                .build();
    }

    private Behavior<Command> lookUp(Ask ask) {
        getContext().pipeToSelf(prices.of(ask.product()), (cents, failure) -> new Found(ask, cents, failure));
        return this;
    }

    /** Looks up two frequently requested products and one new product. */
    private Behavior<Command> lookAround(Round round) {
        for (int product : new int[] {1, 2, round.number() + 2}) {
            lookUp(new Ask(product, getContext().getSystem().ignoreRef()));
        }
        if (round.number() < ROUNDS) {
            getContext().scheduleOnce(Duration.ofSeconds(1), getContext().getSelf(), new Round(round.number() + 1));
        }
        return this;
    }

    private Behavior<Command> answer(Found found) {
        if (found.failure() != null) {
            throw new IllegalStateException("price lookup failed", found.failure());
        }
        wrongPrices += found.cents() == Prices.listed(found.ask().product()) ? 0 : 1;
        found.ask().replyTo().tell(new Price(found.ask().product(), found.cents()));
        return this;
    }
}
