package dev.heddle.jvm.net;

/** An observer of the application's end of a connection to a server. It must not change the bytes or the execution. */
public interface Wiretap {
    void sent(byte[] bytes);

    void received(byte[] bytes);

    /** Returns the name of the request completed by the last bytes sent, or null if they completed none. */
    default String request() {
        return null;
    }
}
