package dev.heddle.runner.settings;

import static org.junit.jupiter.api.Assertions.assertDoesNotThrow;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import dev.heddle.harness.run.Limits;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The table of settings, and the reference page that follows from it. */
class SettingsTableTest {
    private static final Path PAGE = Path.of("../../docs/settings.md");
    private static final String GENERATED = "<!-- The rest of this page follows from the table in Settings.java. -->\n";

    private static String heading(Setting.Topic topic) {
        return switch (topic) {
            case TARGET -> "The system under test";
            case EXECUTION -> "Each execution";
            case CHECKS -> "Properties";
            case SEARCH -> "The search";
            case PROCESS -> "Workers, files and shards";
            case JVM -> "The JVM";
        };
    }

    private static String row(Setting<?> setting) {
        String label = setting.type().label();
        String option = setting.topic() == Setting.Topic.JVM
                ? "-D" + setting.systemProperty() + "=" + (label.isEmpty() ? "true" : label)
                : (setting.option() + " " + label).strip();
        String scope = setting.role().scope().name().toLowerCase(Locale.ROOT).replace('_', ' ');
        return Stream.of("`" + setting.name() + "`", "`" + option + "`", scope, setting.description())
                .map(cell -> cell.replace("|", "\\|")).collect(Collectors.joining(" | ", "| ", " |\n"));
    }

    @Test
    void theReferencePageEqualsTheTable() throws IOException {
        String page = Files.readString(PAGE);
        StringBuilder expected = new StringBuilder(page.substring(0, page.indexOf(GENERATED)) + GENERATED);
        for (Setting.Topic topic : Setting.Topic.values()) {
            expected.append("\n## " + heading(topic) + "\n\n| name | option | for | meaning |\n|---|---|---|---|\n");
            Settings.about(topic).forEach(setting -> expected.append(row(setting)));
        }
        Files.writeString(Path.of("target/settings.md"), expected);
        assertEquals(expected.toString(), page, "update the page: cp pipeline/stages/target/settings.md docs");
    }

    @Test
    void aRowAppliesItselfOnlyIfItHasAValue() {
        Limits ofScenario = Limits.DEFAULT.withRounds(2);
        assertEquals(ofScenario, Settings.LIMITS.apply(SettingValues.NONE, ofScenario));
        assertEquals(3, Settings.LIMITS.apply(SettingValues.NONE.with(Settings.ROUNDS, 3), ofScenario).rounds());
    }

    @Test
    void allDefaultsAreValid() {
        Settings.all().forEach(setting -> assertDoesNotThrow(() -> SettingValues.NONE.find(setting), setting.name()));
    }

    @Test
    void aTimeReplacesOnlyTheExecutionsOfALowerSource() {
        SettingValues counted = SettingValues.NONE.with(Settings.EXECUTIONS, 5);
        SettingValues timed = SettingValues.NONE.with(Settings.TIME, "1s");
        assertFalse(counted.overriddenBy(timed).has(Settings.EXECUTIONS));
        assertEquals(List.of("--executions", "5", "--time", "1s"),
                timed.overriddenBy(counted).arguments(Settings.all()));
    }
}
