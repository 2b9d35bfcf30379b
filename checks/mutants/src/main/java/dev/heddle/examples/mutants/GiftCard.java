package dev.heddle.examples.mutants;

import static dev.heddle.api.pekko.Actors.node;
import static dev.heddle.api.pekko.Actors.typedRef;

import dev.heddle.api.Fault;
import dev.heddle.api.Scenario;
import dev.heddle.api.Setup;
import java.io.Serializable;
import java.time.Duration;
import java.util.List;
import org.apache.pekko.actor.typed.ActorRef;
import org.apache.pekko.actor.typed.Behavior;
import org.apache.pekko.actor.typed.SupervisorStrategy;
import org.apache.pekko.actor.typed.javadsl.Behaviors;
import org.apache.pekko.persistence.typed.PersistenceId;
import org.apache.pekko.persistence.typed.javadsl.CommandHandler;
import org.apache.pekko.persistence.typed.javadsl.Effect;
import org.apache.pekko.persistence.typed.javadsl.EventHandler;
import org.apache.pekko.persistence.typed.javadsl.EventSourcedBehavior;

/** An event-sourced typed actor. A payment and the bonus points that it earns are stored in one atomic write. */
public final class GiftCard extends EventSourcedBehavior<GiftCard.Command, GiftCard.Event, GiftCard.Card> {
    sealed interface Command {}

    record TopUp(int cents, ActorRef<Reply> replyTo) implements Command {}

    record Pay(int cents, ActorRef<Reply> replyTo) implements Command {}

    record Block(ActorRef<Reply> replyTo) implements Command {}

    record Show(ActorRef<Reply> replyTo) implements Command {}

    /** The second write of a payment, in the mutant that has no atomic write. */
    private record Award(Event points, ActorRef<Reply> replyTo) implements Command {}

    sealed interface Reply {}

    record Accepted() implements Reply {}

    record Declined(String reason) implements Reply {}

    record Card(int cents, int points, boolean isBlocked) implements Reply {}

    sealed interface Event extends Serializable {}

    record ToppedUp(int cents) implements Event {}

    record Paid(int cents) implements Event {}

    record PointsEarned(int points) implements Event {}

    record Blocked() implements Event {}

    private static final int CENTS_PER_POINT = 100;

    private final ActorRef<Command> self;
    private final Safeguards safeguards;

    private GiftCard(ActorRef<Command> self, Safeguards safeguards) {
        super(PersistenceId.ofUniqueId("card"),
                SupervisorStrategy.restartWithBackoff(Duration.ofMillis(200), Duration.ofSeconds(5), 0.1));
        this.self = self;
        this.safeguards = safeguards;
    }

    public static Scenario scenario(Setup setup) {
        Safeguards safeguards = Safeguards.of(GiftCard.class, setup);
        var card = node("card", n -> create(safeguards)).state(Card.class, state -> state);
        return Scenario.of(card)
                .commandsInOrder(card,
                        client -> new TopUp(5_000, typedRef(client)),
                        client -> new Pay(1_800, typedRef(client)),
                        client -> new Show(typedRef(client)),
                        client -> new Block(typedRef(client)),
                        client -> new Show(typedRef(client)))
                .tolerates(Fault.CRASH, Fault.SERVICE);
    }

    private static Behavior<Command> create(Safeguards safeguards) {
        return Behaviors.setup(context -> new GiftCard(context.getSelf(), safeguards));
    }

    @Override
    public Card emptyState() {
        return new Card(0, 0, false);
    }

    @Override
    public CommandHandler<Command, Event, Card> commandHandler() {
        return newCommandHandlerBuilder()
                .forAnyState()
                .onCommand(TopUp.class, this::topUp)
                .onCommand(Pay.class, this::pay)
                .onCommand(Award.class, award -> accept("pay-reply", List.of(award.points()), award.replyTo()))
                .onCommand(Block.class, block -> accept("block-reply", List.of(new Blocked()), block.replyTo()))
                .onCommand(Show.class, (card, show) -> Effect().reply(show.replyTo(), card))
                .build();
    }

    private Effect<Event, Card> topUp(Card card, TopUp topUp) {
        if (card.isBlocked()) {
            return Effect().reply(topUp.replyTo(), new Declined("blocked"));
        }
        return accept("top-up-reply", List.of(new ToppedUp(topUp.cents())), topUp.replyTo());
    }

    private Effect<Event, Card> pay(Card card, Pay pay) {
        if (card.isBlocked()) {
            return Effect().reply(pay.replyTo(), new Declined("blocked"));
        }
        if (card.cents() < pay.cents()) {
            return Effect().reply(pay.replyTo(), new Declined("insufficient funds"));
        }
        Event paid = new Paid(pay.cents());
        Event points = new PointsEarned(pay.cents() / CENTS_PER_POINT);
        if (safeguards.keeps("pay-transaction")) {
            return accept("pay-reply", List.of(paid, points), pay.replyTo());
        }
        return Effect().persist(paid).thenRun(() -> self.tell(new Award(points, pay.replyTo())));
    }

    private Effect<Event, Card> accept(String site, List<Event> events, ActorRef<Reply> replyTo) {
        if (safeguards.keeps(site)) {
            return Effect().persist(events).thenReply(replyTo, card -> new Accepted());
        }
        replyTo.tell(new Accepted());
        return Effect().persist(events);
    }

    @Override
    public EventHandler<Card, Event> eventHandler() {
        return newEventHandlerBuilder()
                .forAnyState()
                .onEvent(ToppedUp.class,
                        (card, added) -> new Card(card.cents() + added.cents(), card.points(), card.isBlocked()))
                .onEvent(Paid.class,
                        (card, paid) -> new Card(card.cents() - paid.cents(), card.points(), card.isBlocked()))
                .onEvent(PointsEarned.class,
                        (card, earned) -> new Card(card.cents(), card.points() + earned.points(), card.isBlocked()))
                .onEvent(Blocked.class, (card, blocked) -> new Card(card.cents(), card.points(), true))
                .build();
    }
}
