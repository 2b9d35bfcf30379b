package dev.heddle.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SqlPurposesTest {
    @Test
    void aCommitIsNamedAfterTheFirstWriteOfItsTransaction() {
        assertEquals(
                List.of("begin NONE", "select from a NONE", "update a TENTATIVE", "update b TENTATIVE",
                        "commit of update a VISIBLE", "update b VISIBLE", "begin NONE", "commit NONE"),
                Stream.of("begin", "select from a", "update a", "update b", "commit", "update b", "begin", "commit")
                        .map(new SqlPurposes()::purposeOf).map(one -> one.text() + " " + one.consequence()).toList());
    }
}
