package dev.heddle.examples.cart;

import java.util.Map;
import java.util.TreeMap;

/**
 * The state of a shopping cart.
 *
 * @param items the quantities by item
 */
record Cart(Map<String, Integer> items) implements Stored {
    static Cart empty() {
        return new Cart(new TreeMap<>());
    }

    Cart copy() {
        return new Cart(new TreeMap<>(items));
    }

    /** Adds the item in place and returns this cart. */
    Cart add(String item, int quantity) {
        items.merge(item, quantity, Integer::sum);
        return this;
    }
}
