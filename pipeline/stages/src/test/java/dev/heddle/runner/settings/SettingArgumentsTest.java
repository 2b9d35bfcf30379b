package dev.heddle.runner.settings;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.runner.UsageException;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SettingArgumentsTest {
    private static SettingValues parse(String words) {
        return SettingArguments.parse(List.of(words.split(" ")), Settings.ofFuzz());
    }

    @Test
    void readsTheSpellingsOfTheCommandLine() {
        SettingValues values = parse("--keep --seed -7 --target-option=a=1 --target-option b=2,3");

        assertTrue(values.get(Settings.KEEP));
        assertEquals(-7, values.seed());
        assertEquals(List.of("a=1", "b=2,3"), values.get(Settings.TARGET_OPTIONS));
    }

    @Test
    void repeatedOptionsKeepAllTheirValues() {
        SettingValues values = parse("--property a --property b --skip-property=c --skip-property d");

        assertEquals(List.of("--property", "a", "--property", "b", "--skip-property", "c", "--skip-property", "d"),
                values.arguments(Settings.all()));
    }

    @ParameterizedTest
    @CsvSource({"--sead 1, did you mean --seed?", "--time, --time has no value", "--seed x, --seed must be a number"})
    void rejectsAMistake(String words, String expected) {
        String message = assertThrows(UsageException.class, () -> parse(words)).getMessage();
        assertTrue(message.contains(expected), message);
    }
}
