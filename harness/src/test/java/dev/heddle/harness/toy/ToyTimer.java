package dev.heddle.harness.toy;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Timer;
import java.util.Optional;

/** A timer with a name and a body. */
public final class ToyTimer extends Timer {
    private final String name;
    private final Runnable body;
    /** Null if the body runs when the timer fires. */
    private final ToyMailbox mailbox;

    public ToyTimer(Endpoint owner, long deadlineNanos, String name, Runnable body) {
        this(owner, deadlineNanos, name, null, body);
    }

    private ToyTimer(Endpoint owner, long deadlineNanos, String name, ToyMailbox mailbox, Runnable body) {
        super(owner, deadlineNanos);
        this.name = name;
        this.mailbox = mailbox;
        this.body = body;
    }

    /** Returns a timer that puts a message into a mailbox. */
    public static ToyTimer sending(
            Endpoint owner, long deadlineNanos, String name, ToyMailbox mailbox, Runnable handler) {
        return new ToyTimer(owner, deadlineNanos, name, mailbox, handler);
    }

    @Override
    public boolean outlivesCancelling() {
        return mailbox != null;
    }

    @Override
    protected Optional<String> work() {
        return Optional.of(name);
    }

    @Override
    protected void perform() {
        if (mailbox == null) {
            body.run();
        } else {
            mailbox.add(this, body);
        }
    }

    @Override
    protected String describe() {
        return name;
    }
}
