package dev.heddle.examples.orderservice;

/** The event of an order. The version in src/v1 has another name for its first field. */
public record OrderPlaced(String orderId, String customer) implements CustomerOrder.Json {}
