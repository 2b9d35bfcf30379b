package dev.heddle.postgres;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PostgresUrlTest {
    @ParameterizedTest
    @CsvSource({"jdbc:postgresql://db:5433/shop?ssl=false&user=ann&password=a%26b, db 5433 shop ann a&b",
        "r2dbc:pool:postgresql://ann:x+y@db.example.com/shop, db.example.com 5432 shop ann x+y",
        "postgres://ann@10.1.2.3, 10.1.2.3 5432 ann ann", "jdbc:postgresql:shop, localhost 5432 shop"})
    void readsTheFormsOfAllDrivers(String text, String parts) {
        PostgresUrl url = PostgresUrl.parse(text);
        assertEquals(parts, String.join(" ", url.host(), Integer.toString(url.port()), url.setup().database(),
                url.setup().owner().user(), url.setup().owner().password()).strip());
    }

    @Test
    void refusesSeveralHosts() {
        assertTrue(assertThrows(IllegalArgumentException.class, () -> PostgresUrl.parse("jdbc:postgresql://a,b/shop"))
                .getMessage().contains("replicas are not simulated"));
    }
}
