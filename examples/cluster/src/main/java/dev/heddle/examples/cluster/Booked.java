package dev.heddle.examples.cluster;

/** A seat and the customer who holds it. */
public record Booked(String seat, String customer) implements TheatreMessage {}
