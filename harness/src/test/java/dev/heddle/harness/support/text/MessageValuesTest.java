package dev.heddle.harness.support.text;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MessageValuesTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            Vote{term=1 granted=true} | Vote{epoch=1 yes=true}              | true
            Vote{term=1 granted=true} | Vote{term=1 trace=7 granted=true}   | true
            Vote(1,true)              | Vote(1,7,true)                      | true
            Put[key=Key[id=3]]        | Put[slot=Key[id=3, shard=0]]        | true
            Vote{term=1 granted=true} | Vote{term=2 granted=true}           | false
            Vote{term=1}              | Vote{term=2 trace=1}                | false
            Vote{term=1 granted=true} | Vote{term=1}                        | false
            Append{entries=[]}        | Append{entries=[a]}                 | false
            Vote{term=1}              | Veto{term=1}                        | false
            """)
    void aMessageIsKnownByItsValues(String recorded, String actual, boolean isSame) {
        assertEquals(isSame, new MessageValues(recorded).areKeptIn(new MessageValues(actual)));
    }
}
