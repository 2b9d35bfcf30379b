package dev.heddle.api;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import javax.tools.ToolProvider;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The compiler rejects calls that do not fit the kind of a scenario. */
class CompilerChecksTest {
    @TempDir
    Path directory;

    private boolean compiles(String statement) throws IOException {
        Path source = Files.writeString(directory.resolve("Use.java"), """
                import dev.heddle.api.*;
                class Use {
                    void use(ActorScenario actors, ProcessScenario processes, NodeSpec.Actor<?> actor,
                            ProcessSpec process, Service<?> server, ProcessScenario.ProcessProperty reunites) {
                        %s;
                    }
                }
                """.formatted(statement));
        return ToolProvider.getSystemJavaCompiler()
                .run(null, null, OutputStream.nullOutputStream(), "-proc:none", source.toString()) == 0;
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            %s.clients(1).client("ann", session -> {}) | processes | actors
            %s.tolerates().upgradesFrom(null) | processes | actors
            %s.uses(server) | processes | actors
            %s.uses(process) | processes | actors
            %s.check(Property.noDeadLetters(), reunites) | processes | actors
            %s.clientsSend(random -> 1).asynchronous() | actors | processes
            %s.check(Property.stateSurvivesRestart()) | actors | processes
            Scenario.of(actor, %s) | actor | process
            Scenario.of(%s) | actor | actor.child("worker")
            actors.weight(%s, 0) | EventKind.RECOVER | "recover"
            """)
    void onlyTheRightKindCompiles(String statement, String right, String wrong) throws IOException {
        assertEquals(List.of(true, false),
                List.of(compiles(statement.formatted(right)), compiles(statement.formatted(wrong))));
    }

    /** Scala gives a subclass's overload as much weight as a more specific one, and then chooses neither. */
    @Test
    void overloadsAreUnambiguousInScala() throws NoSuchMethodException {
        for (Class<?> kind : List.of(ActorScenario.class, ProcessScenario.class)) {
            assertEquals(kind, kind.getMethod("check", Property[].class).getDeclaringClass());
            assertEquals(kind, kind.getMethod("checkOnRequest", Property[].class).getDeclaringClass());
        }
        assertEquals(ProcessScenario.class,
                ProcessScenario.class.getMethod("uses", Service.Embedded[].class).getDeclaringClass());
    }
}
