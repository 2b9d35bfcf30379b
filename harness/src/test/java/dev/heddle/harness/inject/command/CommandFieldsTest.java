package dev.heddle.harness.inject.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.random.Rng;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class CommandFieldsTest {
    private static final CommandFields FIELDS = new CommandFields(List.of(
            "Upload[user=\"ann\", count=2, replyTo=client]",
            "/cart Add[item=Item[sku=1, gift=false], tags=List(\"a\")]",
            "/cart Add[item=Item[sku=2, gift=true], tags=List()]",
            "Place(9,\"x\",true)",
            "Sit[delay=1000, chair=1]",
            "Sit[delay=5000, chair=2]",
            "Deposit[key=0, sum=1]",
            "Deposit[key=49, sum=100]",
            "Move[priority=0, to=1]",
            "POST /pay {\"amount\":1,\"note\":\"n\"}",
            "POST /pay {\"amount\":2}",
            "POST /orders {\"sku\": 4, \"note\": \"n\"}"));

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            Upload[user="b,]", files=5, replyTo=client]   | Upload[user="b,]", count=5, replyTo=client]
            Upload[who="bob", replyTo=client]             | Upload[user="bob", count=2, replyTo=client]
            /cart Add[item=Item[id=7], tags=List("a","b")] | /cart Add[item=Item[sku=7, gift=false], tags=List("a","b")]
            POST /pay {"sum":0}                           | POST /pay {"amount":0}
            Sit[seat=2, millis=1816]                      | Sit[delay=1816, chair=2]
            Deposit[id=73, amount=5]                      | Deposit[key=73, sum=5]
            Place(3,false)                                | Place(3,"x",false)
            POST /orders {"item":8}                       | POST /orders {"sku": 8, "note": "n"}
            """)
    void aCommandKeepsItsValuesInTodaysFields(String recorded, String translated) {
        assertEquals(translated, FIELDS.translate(recorded, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            Upload("bob",5,client)
            Upload[count=5,user="bob",replyTo=client]
            Upload[user="bob", count=5, removed=1, replyTo=client]
            Upload[user="bob", count=5, replyTo=client
            Unknown[a=1]
            buy
            """)
    void aCommandStaysIfItIsValidOrWouldLoseAValue(String command) {
        assertEquals(command, FIELDS.translate(command, 0));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '\'', textBlock = """
            POST /pay {"cents":5,"card":{"id":1},"express":true} | cents
            POST /pay {"amount":"5","card":{"id":1,"pin":2}}     | pin
            POST /pay {"sum":"5","card":{"number":1}}            |
            POST /stock {"new-key":5,"another":6}                |
            POST /unknown {"amount":5}                           |
            """)
    void aFieldIsLostIfItsValueHasNoPlace(String recorded, @Nullable String lost) {
        CommandFields fields = new CommandFields(IntStream.range(0, 100).boxed().flatMap(i -> Stream
                .of("POST /pay {\"amount\":\"5\",\"card\":{\"id\":1}}", "POST /stock {\"item" + i + "\":1}")).toList());

        assertEquals(Optional.ofNullable(lost), fields.lostField(recorded, 0));
    }

    @Test
    void aValueThatFitsTwoFieldsIsTriedInBoth() {
        Set<String> tried = IntStream.range(0, 20).mapToObj(seed -> FIELDS.translate("Move[x=5]", 0, new Rng(seed)))
                .collect(Collectors.toSet());

        assertEquals(Set.of("Move[priority=5, to=1]", "Move[priority=0, to=5]"), tried);
        assertTrue(FIELDS.isAmbiguous("Move[x=5]"));
        assertFalse(FIELDS.isAmbiguous("Place(3,false)"));
    }
}
