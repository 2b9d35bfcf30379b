package dev.heddle.runner.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ScenarioSourcesTest {
    @ParameterizedTest
    @CsvSource(textBlock = """
            shop.Main, true
            shop.Main#sells, true
            shop.Main#sell, false
            shop.Mai#sells, false
            store.Main#sells, false
            Main#sells, false
            com.shop.Carts$Nested#empties, true
            com.shop.Carts#new-5f3a09c1, true
            com.shop.Carts$Gone#empties, false
            """)
    void findsAScenarioInAnySourceDirectoryOfTheModule(String target, boolean exists, @TempDir Path module)
            throws IOException {
        Files.writeString(Files.createDirectories(module.resolve("src/heddle/shop")).resolve("Main.java"),
                "package shop;\nclass Main { Scenario sells() { return null; } }\n");
        Files.writeString(Files.createDirectories(module.resolve("src/test/scala")).resolve("All.scala"),
                "package com\npackage shop\nobject Carts { class Nested { def empties: Scenario = ??? } }\n");

        ScenarioSources sources = ScenarioSources.around(module.resolve("src/test/heddle"));

        assertEquals(exists, sources.declare(ScenarioName.parse(target)));
    }
}
