package dev.heddle.minimizer.explanation;

import static org.junit.jupiter.api.Assertions.assertEquals;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ChangeTest {

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            1 | 2 | 1 -> 2
            | [job] | + job
            [a, b{c, d}] | [a] | - b{c, d}
            [n1 Up, n2 Up] | [n1 Up, n2 Leaving] | n2 Up -> Leaving
            [n1 Up] | [n1 Up unreachable] | n1 is unreachable
            [n1 Up unreachable] | [n1 Up] | n1 is no longer unreachable
            """)
    void namesOnlyWhatDiffers(String before, String after, String words) {
        assertEquals(words, new Change(0, "n1", "field", before, after).words());
    }
}
