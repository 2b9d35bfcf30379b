package dev.heddle.jdbc;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

class SqlPurposesTest {
    @Test
    void statementsDifferInTheirTextAndTransactionButNotInTheirValues() {
        List<String> purposes = Stream.of("select * from a where id in (1)", "select * from a where id in (2, 3)",
                "select * from a where name = ?", "begin", "select * from a where name = ?")
                .map(new SqlPurposes()::purposeOf).map(one -> one.text() + " " + one.fingerprint()).toList();
        assertEquals(List.of(0, 0, 2, 3, 4), purposes.stream().map(purposes::indexOf).toList());
    }

    @Test
    void aCommitIsNamedAfterTheFirstWriteOfItsTransaction() {
        assertEquals(
                List.of("begin NONE", "select from a NONE", "update a TENTATIVE", "update b TENTATIVE",
                        "commit of update a VISIBLE", "update b VISIBLE", "begin NONE", "commit NONE"),
                Stream.of("begin", "select from a", "update a", "update b", "commit", "update b", "begin", "commit")
                        .map(new SqlPurposes()::purposeOf).map(one -> one.text() + " " + one.consequence()).toList());
    }
}
