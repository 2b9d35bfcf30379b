package dev.heddle.examples.orderservice;

/** The event of an order in the previous version, whose other classes are the same as today's. */
public record OrderPlaced(String id, String customer) implements CustomerOrder.Json {
    String orderId() {
        return id;
    }
}
