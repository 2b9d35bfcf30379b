package dev.heddle.akka;

import akka.actor.ActorRef;
import akka.actor.Terminated;
import akka.dispatch.Envelope;
import dev.heddle.harness.world.Endpoint;
import dev.heddle.harness.world.Message;
import java.util.List;

/** A message between Akka actors that waits for delivery. */
class AkkaMessage extends Message {
    private final Receiver receiver;
    private final Envelope envelope;
    private final Texts texts;
    /** A snapshot of the message when it was sent, see {@link Texts#state}. */
    private final Object state;
    /** True if the network duplicated the message. The copies share an object, unlike copies on a real network. */
    private boolean duplicated;

    AkkaMessage(Endpoint from, Receiver receiver, Envelope envelope, Texts texts) {
        this(from, receiver, envelope, texts, texts.state(envelope.message()));
    }

    private AkkaMessage(Endpoint from, Receiver receiver, Envelope envelope, Texts texts, Object state) {
        super(from, receiver.endpoint());
        this.receiver = receiver;
        this.envelope = envelope;
        this.texts = texts;
        this.state = state;
    }

    /** An actor may change a message that it has sent to itself. */
    @Override
    protected String changedText() {
        return state == envelope.message() || duplicated || from() == to()
                ? null
                : texts.changed(state, envelope.message(), from().node() == to().node());
    }

    @Override
    protected void perform() {
        receiver.accept(envelope);
    }

    @Override
    protected Message copy() {
        AkkaMessage copy = new AkkaMessage(from(), receiver, envelope, texts, state);
        copy.duplicated = true;
        duplicated = true;
        return copy;
    }

    @Override
    protected List<AkkaMessage> variants() {
        ActorRef sender = envelope.sender();
        return texts.corruptions(envelope.message()).stream()
                .map(other -> new AkkaMessage(from(), receiver, envelope.copy(other, sender), texts))
                .toList();
    }

    @Override
    protected boolean lossless() {
        return envelope.message() instanceof Terminated;
    }

    @Override
    protected String describe() {
        return texts.text(state);
    }

    @Override
    public String kind() {
        String byClass = Texts.kind(envelope.message());
        return byClass == null ? super.kind() : byClass;
    }

    /** A client's command, with the text that the workload wrote. */
    static final class Command extends AkkaMessage {
        private final String text;

        Command(Endpoint from, Receiver receiver, Envelope envelope, Texts texts, String text) {
            super(from, receiver, envelope, texts, envelope.message());
            this.text = text;
        }

        @Override
        protected Message copy() {
            return new Command(from(), super.receiver, super.envelope, super.texts, text);
        }

        @Override
        protected String describe() {
            return text;
        }
    }
}
