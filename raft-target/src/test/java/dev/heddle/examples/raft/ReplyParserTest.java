package dev.heddle.examples.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import dev.heddle.invariants.linearizability.Replies.Meaning;
import dev.heddle.raft.client.ClientReply;
import org.junit.jupiter.api.Test;

/** Tests that {@link ReplyParser} parses the actual string form of {@link ClientReply}. */
class ReplyParserTest {
    @Test
    void aCommittedReplyHasAnIndexAndAnOptionalResult() {
        String plain = new ClientReply.Committed(7).toString();
        assertEquals(7, ReplyParser.index(plain));
        assertNull(ReplyParser.result(plain));
        String withResult = new ClientReply.Committed(12, "ok").toString();
        assertEquals(12, ReplyParser.index(withResult));
        assertEquals("ok", ReplyParser.result(withResult));
        assertEquals(Meaning.RESULT, ReplyParser.meaning(withResult));
    }

    @Test
    void aReadReplyHasAResultButNoIndex() {
        String read = new ClientReply.Result("[w1, w2]").toString();
        assertEquals("[w1, w2]", ReplyParser.result(read));
        assertEquals(0, ReplyParser.index(read));
        assertEquals(Meaning.RESULT, ReplyParser.meaning(read));
    }

    @Test
    void notLeaderAndRefusedAreRefusalsAndTransferBegunIsUnknown() {
        assertEquals(Meaning.REFUSAL, ReplyParser.meaning(new ClientReply.NotLeader("n2").toString()));
        assertEquals(Meaning.REFUSAL, ReplyParser.meaning(new ClientReply.Refused("busy").toString()));
        assertEquals(Meaning.UNKNOWN, ReplyParser.meaning(new ClientReply.TransferBegun("n2").toString()));
    }
}
