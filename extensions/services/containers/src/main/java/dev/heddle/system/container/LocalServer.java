package dev.heddle.system.container;

import dev.heddle.harness.support.library.ProjectSettings;
import dev.heddle.harness.world.error.HookError;
import dev.heddle.jvm.process.SimulatedProcess;
import dev.heddle.jvm.rewriting.RewriterOwner;

/** A server that existing tests expect at a fixed address, without starting it themselves. */
public interface LocalServer {
    /**
     * Makes the server reachable from a test process.
     *
     * @throws IllegalArgumentException if the settings are invalid
     */
    void offerTo(SimulatedProcess tests, ProjectSettings.LocalDatabase settings);

    /**
     * Provides the server named in the {@link ProjectSettings}, if there is one.
     *
     * @throws HookError if the settings are invalid, or the server's module is missing
     */
    static void offerConfigured(SimulatedProcess tests) {
        if (tests.loader() instanceof RewriterOwner owner && !owner.settings().postgres().url().isEmpty()) {
            String subject = "the postgres setting in " + ProjectSettings.RESOURCE;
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
