package dev.heddle.conformance.akka;

import akka.actor.Props;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Stream;

/** A queue of observations. Any thread can add them, and the program's thread takes them. */
public final class Events {
    private static final int CAPACITY = 32;

    private final List<CompletableFuture<Object>> slots =
            Stream.generate(CompletableFuture<Object>::new).limit(CAPACITY).toList();
    private final AtomicInteger added = new AtomicInteger();
    private int taken;

    /** Adds an event, unless the queue has already received the maximum number that a program consumes. */
    public void add(Object event) {
        int index = added.getAndIncrement();
        if (index < CAPACITY) {
            slots.get(index).complete(event);
        }
    }

    /** Returns a classic actor that records each message it receives. */
    public Props recorder() {
        return Reactions.props((context, message) -> add(message));
    }

    /** Returns a typed actor that records each message it receives. */
    public <M> Behavior<M> typedRecorder() {
        return Behaviors.receiveMessage(message -> {
            add(message);
            return Behaviors.same();
        });
    }

    /** Waits for the next event. */
    public Object next() throws Exception {
        return Reactions.await(slots.get(taken++));
    }

    /** Waits for the next events, and returns them in order, separated by spaces. */
    public String inOrder(int count) throws Exception {
        return String.join(" ", take(count));
    }

    /** Waits for the next events, and returns them in alphabetical order, separated by spaces. */
    public String sorted(int count) throws Exception {
        return String.join(" ", take(count).stream().sorted().toList());
    }

    private List<String> take(int count) throws Exception {
        List<String> events = new ArrayList<>();
        while (events.size() < count) {
            events.add(String.valueOf(next()));
        }
        return events;
    }
}
