package dev.heddle.api;

/** The {@code main} method of an application, as in {@code () -> ShopApplication.main(new String[0])}. */
@FunctionalInterface
public interface ApplicationMain {
    void run() throws Exception;

    /** A {@code main} method whose arguments depend on the node. */
    @FunctionalInterface
    interface OfNode {
        /** @param node the number of the node: 1 for {@code n1} */
        void run(int node) throws Exception;
    }

    /** A {@code main} method itself, as in {@code ShopApplication::main}. */
    @FunctionalInterface
    interface WithArguments {
        void run(String[] arguments) throws Exception;
    }
}
