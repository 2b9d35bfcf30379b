package dev.heddle.examples.cluster;

import org.apache.pekko.actor.typed.ActorRef;

/** A request to book a seat. The reply names the customer who holds the seat. */
public record Book(String customer, ActorRef<Booked> replyTo) implements TheatreMessage {}
