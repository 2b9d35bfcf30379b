package dev.heddle.examples.libraries;

import java.util.concurrent.CompletionStage;

/** A source of prices. Each implementation uses a different library. */
interface Prices {
    CompletionStage<Integer> of(int product);

    /** Returns the correct price. */
    static int listed(int product) {
        return 100 * product;
    }

    /** Returns the correct price, with the latency of a remote service. */
    static int fetch(int product) throws InterruptedException {
        Thread.sleep(50);
        return listed(product);
    }
}
