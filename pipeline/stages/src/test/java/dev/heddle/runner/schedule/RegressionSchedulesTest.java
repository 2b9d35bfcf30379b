package dev.heddle.runner.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import dev.heddle.runner.UsageException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RegressionSchedulesTest {
    @Test
    void aScheduleMayNameItsScenarioWithOrWithoutTheMethod(@TempDir Path directory) throws IOException {
        Path plain = Files.writeString(directory.resolve("a.schedule"), "target: Shop");
        Path full = Files.writeString(directory.resolve("b.schedule"), "target: Shop#sells");
        Files.writeString(directory.resolve("c.schedule"), "target: Shopper");

        assertEquals(List.of(plain, full),
                new RegressionSchedules(directory, new ScenarioName("Shop", "sells")::isNamedBy).schedules());
        assertEquals(List.of(plain, full),
                new RegressionSchedules(directory, new ScenarioName("Shop", "")::isNamedBy).schedules());
        assertEquals(List.of(plain),
                new RegressionSchedules(directory, new ScenarioName("Shop", "buys")::isNamedBy).schedules());
    }

    @Test
    void findsTheSchedulesOfAScenarioWithANonAsciiName(@TempDir Path corpus) throws IOException {
        Path file = Files.writeString(corpus.resolve("a.schedule"), "heddle-schedule 2\ntarget: Shop#zählt\n");
        assertEquals(List.of(file),
                new RegressionSchedules(corpus, new ScenarioName("Shop", "zählt")::isNamedBy).schedules());
    }

    @Test
    void findsAScheduleAsAnEditorHasSavedIt(@TempDir Path directory) throws IOException {
        String text = "\uFEFF# A licence\r\n\r\n heddle-schedule\t2 \r\n\r\n  target:\tShop # the shop\r\n";
        Path upperCase = Files.writeString(directory.resolve("A.SCHEDULE"), text, StandardCharsets.UTF_16LE);
        Path renamed = Files.writeString(directory.resolve("b.schedule.txt"), text, StandardCharsets.UTF_16BE);
        Files.writeString(directory.resolve("c.schedule"), text.replace("Shop", "Bank"), StandardCharsets.UTF_16LE);

        assertEquals(List.of(upperCase, renamed), new RegressionSchedules(directory, "Shop"::equals).schedules());
    }

    private static List<Path> allIn(Path directory) {
        return new RegressionSchedules(directory, target -> true).schedules();
    }

    @Test
    void followsLinksAndVisitsEachDirectoryOnce(@TempDir Path project) throws IOException {
        Path shared = Files.createDirectories(project.resolve("shared"));
        Path other = Files.createDirectories(project.resolve("other"));
        Files.writeString(other.resolve("a.schedule"), "");
        Files.createSymbolicLink(shared.resolve("file.schedule"), Files.writeString(project.resolve("file"), ""));
        Files.createSymbolicLink(shared.resolve("linked"), other);
        Files.createSymbolicLink(other.resolve("loop"), shared);
        Path directory = Files.createSymbolicLink(project.resolve("heddle"), shared);

        assertEquals(List.of(directory.resolve("file.schedule"), directory.resolve("linked/a.schedule")),
                allIn(directory));
    }

    @ParameterizedTest
    @CsvSource({"test, gone", "test/heddle, gone", "test/heddle/more, gone", "test/heddle/a.schedule, a.schedule"})
    void aLinkThatLeadsToNoFileIsRefused(Path name, Path target, @TempDir Path project) throws IOException {
        Path link = project.resolve(name);
        Files.createDirectories(link.getParent());
        Files.createSymbolicLink(link, target);

        assertEquals("cannot look for regression schedules in " + link + ": it is a symbolic link to " + target
                + ", which leads to no file; correct the link, or delete it",
                assertThrows(UsageException.class, () -> allIn(project.resolve("test/heddle"))).getMessage());
    }

    @Test
    void aScheduleIsKnownByItsExtensionOrByItsFirstLine(@TempDir Path directory) throws IOException {
        Path upperCase = Files.writeString(directory.resolve("a.SCHEDULE"), "");
        Path text = Files.writeString(directory.resolve("b.schedule.txt"), "heddle-schedule 2\n");
        Files.writeString(directory.resolve("accepted-failures.txt"), "Shop\n  heddle-schedule 2\n");

        assertEquals(List.of(upperCase, text), allIn(directory));
    }

    @Test
    void theDirectoryMayBeMissingButMustNotBeAFile(@TempDir Path project) throws IOException {
        Path directory = project.resolve("heddle");
        assertEquals(List.of(), allIn(directory));

        Files.writeString(directory, "../shared");
        assertThrows(UsageException.class, () -> allIn(directory));
    }
}
