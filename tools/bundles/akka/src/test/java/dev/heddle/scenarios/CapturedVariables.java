package dev.heddle.scenarios;

import scala.runtime.IntRef;
import scala.runtime.VolatileBooleanRef;

/** Actors that share a local {@code var} with a task, in the form to which Scala compiles it. */
public final class CapturedVariables extends Cases {
    public CapturedVariables() {
        add("update", node -> (me, m) -> {
            if (m.equals("go")) {
                IntRef count = IntRef.zero();
                me.kept = count;
                me.getContext().getDispatcher().execute(() -> count.elem++);
                count.elem++;
            } else if (m.equals("read")) {
                reply(me, me.kept.toString());
            }
        });
        add("poll", node -> (me, m) -> {
            if (m.equals("go")) {
                VolatileBooleanRef done = VolatileBooleanRef.zero();
                me.getContext().getDispatcher().execute(() -> done.elem = true);
                int rounds = 0;
                while (!done.elem && rounds < 1_000_000) {
                    rounds++;
                }
                reply(me, done.elem);
            }
        });
    }
}
