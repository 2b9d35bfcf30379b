package dev.heddle.examples.orderservice;

/** An order event. The version in src/v1 uses a different name for its first field. */
public record OrderPlaced(String orderId, String customer) implements CustomerOrder.Json {}
