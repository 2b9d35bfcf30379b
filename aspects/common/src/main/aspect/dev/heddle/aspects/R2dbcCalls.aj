package dev.heddle.aspects;

import dev.heddle.libraries.r2dbc.BridgeFactory;
import dev.heddle.loading.Advises;

/** Advice that leads a node's R2DBC connections to the shared database. */
public aspect R2dbcCalls {

    @Advises(value = "io.r2dbc.spi.ConnectionFactories", method = "find")
    Object around(Object options) : execution(* io.r2dbc.spi.ConnectionFactorie*.find(..)) && args(options) {
        Object bridge = BridgeFactory.find(options);
        return bridge != null ? bridge : proceed(options);
    }
}
