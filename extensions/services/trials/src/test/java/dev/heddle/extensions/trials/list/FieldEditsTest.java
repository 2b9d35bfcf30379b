package dev.heddle.extensions.trials.list;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class FieldEditsTest {
    private static List<String> editsOf(String request, String reply) {
        return FieldEdits.of(request.replace('\'', '"'), reply.replace('\'', '"')).stream()
                .map(body -> body.replace('"', '\'')).toList();
    }

    @Test
    void eachEditChangesOneFieldOfTheRequestOrOfItsReply() {
        assertEquals(List.of("{'price':3.5}", "{'note':'edited'}"),
                editsOf("{'price':2.5}", "{'price':9,'note':'old'}"));
    }

    @Test
    void anEditKeepsTheWrapperOfItsField() {
        assertEquals(List.of("{'user':{'bio':'edited'}}", "{'user':{'age':8}}"),
                editsOf("{'user':{'bio':'hi'}}", "{'user':{'age':7}}"));
    }

    @ParameterizedTest
    @ValueSource(strings = {"id", "owner_id", "ownerId", "DATE", "dueDate", "newPassword", "version", "first name"})
    void aFieldThatTheServiceAssignsOrProtectsIsLeftAlone(String name) {
        assertEquals(List.of(), editsOf("{'" + name + "':1}", ""));
    }

    @ParameterizedTest
    @ValueSource(strings = {"paid", "seat", "runtime"})
    void aWordThatOnlyEndsLikeAnIdOrATimeIsEdited(String name) {
        assertEquals(List.of("{'" + name + "':2}"), editsOf("{'" + name + "':1}", ""));
    }

    @Test
    void aFlagGetsBothValuesButNoConstantIsInvented() {
        assertEquals(List.of("{'done':true}", "{'done':false}", "{'state':'OPEN'}"),
                editsOf("{'done':true,'state':'OPEN'}", "{'color':'RED','tags':['a']}"));
    }

    @Test
    void anAddressStaysValid() {
        assertEquals(List.of("{'contact':'edited@example.com'}", "{'image':'https://example.com/edited'}"),
                editsOf("{'contact':'a@b.c','image':null}", ""));
    }

    @Test
    void identifyingFieldsComeLastAndAreTheFirstToBeLeftOut() {
        assertEquals(List.of("{'bio':'edited'}", "{'name':'edited'}"), editsOf("{'name':'ann','bio':'hi'}", ""));

        List<String> many = editsOf("{'name':'ann','a':1,'b':1,'c':1,'d':1,'e':1,'f':1,'g':1,'h':1}", "");
        assertEquals(8, many.size());
        assertFalse(many.contains("{'name':'edited'}"));
    }

    @Test
    void onlyAJsonObjectHasFields() {
        assertEquals(List.of(), editsOf("[1]", "{'a':1}"));
        assertEquals(List.of(), editsOf("a=1", "{'a':1}"));
    }
}
