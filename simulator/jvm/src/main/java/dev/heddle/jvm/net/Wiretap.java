package dev.heddle.jvm.net;

import dev.heddle.harness.world.call.Call;
import dev.heddle.harness.world.call.CallLog;
import dev.heddle.harness.world.call.CallPurpose;
import dev.heddle.harness.world.delivery.Packet;
import java.util.List;
import java.util.function.Consumer;

/** An observer of the application's end of a connection to a server. It must not change the bytes or the execution. */
public interface Wiretap {
    void sent(byte[] bytes);

    void received(byte[] bytes);

    /** Returns the name of the request completed by the last bytes sent, or null if they completed none. */
    default String request() {
        return null;
    }

    /** A call that the client has sent, and the code that keeps it until its reply. */
    record SentCall(CallPurpose purpose, Consumer<Call> keeper) {}

    /** Returns the calls that the last bytes sent complete. Called only if calls are logged. */
    default List<SentCall> takeCalls() {
        return List.of();
    }

    /** Reports the replies in bytes that the server has just sent. Called only if calls are logged. */
    default void reportReplies(byte[] bytes, Packet reply, CallLog calls) {}
}
