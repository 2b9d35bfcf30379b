package dev.heddle.harness.toy;

import dev.heddle.harness.world.delivery.Endpoint;
import dev.heddle.harness.world.delivery.Message;
import dev.heddle.harness.world.delivery.Response;
import java.util.List;
import java.util.function.Consumer;
import java.util.stream.Stream;

/** A message that is a string. */
public final class ToyMessage extends Message {
    private final String text;
    private final boolean lossless;
    /** The client operation on whose behalf a node sent this message. */
    private final int behalf;
    private final Consumer<ToyMessage> receiver;

    public ToyMessage(Endpoint from, Endpoint to, String text, Consumer<ToyMessage> receiver) {
        this(from, to, text, Response.NO_OPERATION, receiver);
    }

    ToyMessage(Endpoint from, Endpoint to, String text, int behalf, Consumer<ToyMessage> receiver) {
        this(from, to, text, false, behalf, receiver);
    }

    private ToyMessage(
            Endpoint from, Endpoint to, String text, boolean lossless, int behalf, Consumer<ToyMessage> receiver) {
        super(from, to);
        this.text = text;
        this.lossless = lossless;
        this.behalf = behalf;
        this.receiver = receiver;
    }

    /** Returns a message that the network cannot lose. */
    public static ToyMessage lossless(Endpoint from, Endpoint to, String text, Consumer<ToyMessage> receiver) {
        return new ToyMessage(from, to, text, true, Response.NO_OPERATION, receiver);
    }

    /** Returns the client operation that this message starts or was sent on behalf of. */
    int about() {
        return operation() == Response.NO_OPERATION ? behalf : operation();
    }

    @Override
    protected ToyMessage copy() {
        return new ToyMessage(from(), to(), text, lossless, behalf, receiver);
    }

    /** Corrupts the message by appending a marker. */
    @Override
    protected List<ToyMessage> variants() {
        return Stream.of("!", "?").map(mark -> new ToyMessage(from(), to(), text + mark, lossless, behalf, receiver))
                .toList();
    }

    @Override
    protected boolean lossless() {
        return lossless;
    }

    @Override
    protected void perform() {
        receiver.accept(this);
    }

    @Override
    protected String describe() {
        return text;
    }
}
