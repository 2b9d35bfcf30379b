package dev.heddle.examples.failover;

import java.util.function.Function;

/** The strategies for preserving dead-link reports across a master crash. */
enum Remedy {
    REMEMBER(RememberingController::new),
    STABILIZE(StabilizingController::new);

    private final Function<Post, Controller> maker;

    Remedy(Function<Post, Controller> maker) {
        this.maker = maker;
    }

    Controller controller(Post post) {
        return maker.apply(post);
    }
}
