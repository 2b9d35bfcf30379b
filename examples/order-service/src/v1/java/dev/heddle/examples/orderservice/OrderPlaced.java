package dev.heddle.examples.orderservice;

/** The previous version of the order event. All other classes are identical in both versions. */
public record OrderPlaced(String id, String customer) implements CustomerOrder.Json {
    String orderId() {
        return id;
    }
}
