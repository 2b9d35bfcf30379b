package dev.heddle.examples.libraries;

import java.util.concurrent.CompletionStage;

/** A source of prices. Each implementation uses another library. */
interface Prices {
    CompletionStage<Integer> of(int product);

    /** Returns the right price. */
    static int listed(int product) {
        return 100 * product;
    }

    /** Returns the right price, as slowly as another service would. */
    static int fetch(int product) throws InterruptedException {
        Thread.sleep(50);
        return listed(product);
    }
}
