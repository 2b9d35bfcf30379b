package dev.heddle.containers;

import java.math.BigInteger;
import org.junit.jupiter.api.Test;
import org.testcontainers.containers.PostgreSQLContainer;
import org.testcontainers.junit.jupiter.Container;
import org.testcontainers.junit.jupiter.Testcontainers;

/** A correct but CPU-bound test that would run for hours. */
@SuppressWarnings("deprecation")
@Testcontainers
class Heavy {
    @Container
    private static final PostgreSQLContainer<?> SHOP = new PostgreSQLContainer<>("postgres:15");

    @Test
    void countsPrimes() throws Exception {
        BigInteger prime = BigInteger.valueOf(Long.parseLong(Sql.value(SHOP, "SELECT 2")));
        for (int i = 0; i < Integer.MAX_VALUE; i++) {
            prime = prime.nextProbablePrime();
        }
    }
}
