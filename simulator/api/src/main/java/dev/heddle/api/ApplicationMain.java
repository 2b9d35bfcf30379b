package dev.heddle.api;

/** The {@code main} method of an application, as in {@code () -> ShopApplication.main(new String[0])}. */
@FunctionalInterface
public interface ApplicationMain {
    /** Starts the application. */
    void run() throws Throwable;

    /** A {@code main} method whose arguments depend on the node. */
    @FunctionalInterface
    interface OfNode {
        /** Starts the application on the node with this number: 1 for {@code n1}. */
        void run(int node) throws Throwable;
    }

    /** A direct reference to a {@code main} method, as in {@code ShopApplication::main}. */
    @FunctionalInterface
    interface WithArguments {
        /** Starts the application with the arguments of its process. */
        void run(String[] arguments) throws Throwable;
    }
}
