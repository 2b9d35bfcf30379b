package dev.heddle.examples.scoreboard.races;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.Properties;

/**
 * Two threads draw an invoice number from a Properties object. Each call is synchronized, but the pair is not.
 * Vector, Hashtable, Stack and StringBuffer have the same problem.
 */
class SettingsCounter extends RacyTests {
    private final Properties settings = new Properties();

    private void draw(Object lock) {
        synchronized (lock) {
            int last = Integer.parseInt(settings.getProperty("invoice", "0"));
            // The race window is here.
            settings.setProperty("invoice", Integer.toString(last + 1));
        }
    }

    @Override
    void check(boolean fixed) throws Exception {
        Runnable clerk = () -> draw(fixed ? this : new Object());
        together(clerk, clerk);
        assertEquals("2", settings.getProperty("invoice"));
    }
}
