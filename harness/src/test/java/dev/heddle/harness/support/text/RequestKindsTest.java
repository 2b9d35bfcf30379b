package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class RequestKindsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            GET /                                             | GET /
            POST :8080/v2/seats/a7 [Authorization: x] {"a":1} | POST :8080/v2/seats/*
            GET http://n1:8080/users/a%40b?full=true          | GET /users/*
            GET /orders/*                                     | GET /orders/*
            Phase1a[ballot=3]                                 | Phase1a
            ShardingEnvelope(cart7,Add(2))                    | ShardingEnvelope Add
            /carts/cart-1 Add[item=2]                         | /carts/* Add
            put k1 v2                                         | put
            door12                                            | door*
            """)
    void aKindIsARequestWithoutItsValues(String request, String kind) {
        assertEquals(kind, RequestKinds.of(request));
    }

    @Test
    void wordsWithTooManyAlternativesAreValues() {
        List<String> kinds = List.of("GET /users/ann", "GET /users/bob/cart", "GET /users/eve", "GET /health");

        assertEquals(Set.copyOf(kinds), Set.copyOf(RequestKinds.generalize(kinds, 3).values()));
        assertEquals(Set.of("GET /users/{name}", "GET /users/{name}/cart", "GET /health"),
                Set.copyOf(RequestKinds.generalize(kinds, 2).values()));
    }

    @Test
    void aVariableCoversLaterWordsButAnIdDoesNot() {
        assertEquals("GET /{name}", RequestKinds.generalize(List.of("GET /{name}", "GET /me"), 9).get("GET /me"));
        assertTrue(RequestKinds.covers("GET /{name}", "GET /me"));
        assertFalse(RequestKinds.covers("GET /{name}", "GET /me/cart"));
        assertFalse(RequestKinds.covers("GET /*", "GET /me"));
    }
}
