package com.example;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.fail;

import java.time.ZoneId;
import java.util.Locale;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class SettingsTest {
    @Test
    void hasTheSettingsOfSurefire() {
        assertEquals("north", System.getenv("SUITE_REGION"));
        assertEquals("ci", System.getProperty("stage"));
        assertEquals("snappy", System.getProperty("heddle.allowNative"));
        assertEquals("Asia/Tokyo de_CH", ZoneId.systemDefault() + " " + Locale.getDefault());
        assertNotNull(System.getProperty("basedir"));
    }

    @Test
    @Tag("database")
    void isExcluded() {
        fail("the build excludes this group");
    }
}
