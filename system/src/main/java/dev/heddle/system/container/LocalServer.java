package dev.heddle.system.container;

import dev.heddle.harness.failure.HookError;
import dev.heddle.harness.library.ProjectSettings;
import dev.heddle.jvm.SimulatedProcess;
import dev.heddle.jvm.rewriting.RewriterOwner;

/** A server that existing tests expect at a fixed address, without starting it themselves. */
public interface LocalServer {
    /**
     * Lets the process of some tests reach the server.
     *
     * @throws IllegalArgumentException if the settings are invalid
     */
    void offerTo(SimulatedProcess tests, ProjectSettings.LocalDatabase settings);

    /**
     * Offers the server that the {@link ProjectSettings} name, if there is one.
     *
     * @throws HookError if the settings are invalid, or the server's module is missing
     */
    static void offerConfigured(SimulatedProcess tests) {
        if (tests.loader() instanceof RewriterOwner owner && !owner.settings().postgres().url().isEmpty()) {
            String subject = "the setting postgres in " + ProjectSettings.RESOURCE;
            try {
                ((LocalServer) KnownImage.POSTGRES.load(tests.jvm()).orElseThrow(
                        () -> new IllegalArgumentException("a module is missing; " + KnownImage.POSTGRES.howToAdd())))
                        .offerTo(tests, owner.settings().postgres());
            } catch (IllegalArgumentException e) {
                throw HookError.wrong(subject, "cannot be used: " + e.getMessage()).fatal();
            }
        }
    }
}
