package dev.heddle.api;

import java.util.concurrent.Callable;

/**
 * One run of a {@linkplain ProcessScenario#client client's code}. The schedule records its start and the seed of its
 * random values. {@link #number} counts the sessions of the execution.
 */
public interface Session extends RandomSource {
    /** The code of a client. It may block, and may use any library. */
    @FunctionalInterface
    interface Code {
        void run(Session session) throws Exception;
    }

    /** One iteration of a loop. */
    @FunctionalInterface
    interface Step {
        void run() throws Exception;
    }

    /** Returns a new HTTP client that sends each request to a random application node, as a load balancer would. */
    HttpSession http();

    /**
     * Returns a new HTTP client for one server. It accepts any certificate.
     *
     * @param url the scheme, the host and the port, such as {@code https://n1:8443}
     * @throws IllegalArgumentException if the URL is not in this form
     */
    HttpSession http(String url);

    /**
     * Makes a call through any client library, and lets properties see it as a command with its reply. An exception
     * counts as an error with an unknown outcome. {@link HttpSession} does this automatically.
     *
     * @param request describes the call, such as {@code new Put("k", 7)}
     * @return the result of the code
     * @throws Exception if the code throws
     */
    <T> T call(Object request, Callable<T> code) throws Exception;

    /**
     * Runs a step up to eight times. The minimizer removes the iterations that are not needed to reproduce a failure.
     */
    void repeat(Step step) throws Exception;
}
