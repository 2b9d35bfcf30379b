package dev.heddle.harness.world.call;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CallPurposeTest {
    @ParameterizedTest
    @CsvSource({"POST /v2/orders/o17/items, POST /v2/orders/*/items, VISIBLE",
        "GET /users/3f2a-9c?fields=name, GET /users/*, NONE", "persist Paid[cents=100], persist Paid, VISIBLE",
        "Store.findAll, Store.findAll, NONE"})
    void aPurposeLeavesOutTheValuesOfItsRequest(String request, String text, CallPurpose.Consequence consequence) {
        assertEquals(new CallPurpose(text, consequence), CallPurpose.of(request));
    }
}
