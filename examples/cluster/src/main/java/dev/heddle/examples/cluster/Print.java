package dev.heddle.examples.cluster;

import org.apache.pekko.actor.typed.ActorRef;

/** A request to print a ticket. The reply names the printer's node. */
public record Print(String seat, ActorRef<String> replyTo) implements TheatreMessage {}
