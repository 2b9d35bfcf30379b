package dev.heddle.scenarios;

import akka.actor.ActorSystem;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.Socket;

/** Does one thing per command that Heddle cannot control. */
public final class Breaking extends Cases {
    public Breaking() {
        add("socket", node -> (me, m) -> {
            if (m.equals("go")) {
                connect();
            } else if (m.equals("hello")) {
                reply(me, "hello");
            }
        });
        add("terminate", node -> (me, m) -> {
            if (m.equals("go")) {
                me.getContext().getSystem().terminate();
            } else if (m.equals("another")) {
                ActorSystem.create("another");
            }
        });
        add("caught", node -> (me, m) -> {
            if (m.equals("go")) {
                me.getContext().actorOf(child((c, x) -> connect()), "kid");
            }
        });
    }

    private static void connect() {
        try {
            new Socket(InetAddress.getLoopbackAddress(), 1).close();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
