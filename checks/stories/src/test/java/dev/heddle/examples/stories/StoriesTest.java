package dev.heddle.examples.stories;

import dev.heddle.storyfiles.SavedFinds;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The stories of bugs that others have reported. Each story must name the cause that the report gives. */
@Tag("story")
class StoriesTest {
    @AutoClose
    private static final SavedFinds FINDS = new SavedFinds(StoriesTest.class);

    @Test
    void namesThePoisonPillAndTheDeadLetter() throws Exception {
        FINDS.tells("PassivatedCustomer", "PoisonPill", "dead letter");
    }

    @Test
    void namesTheClosedConnectionAndItsSetting() throws Exception {
        FINDS.tells("KeepAliveRace", "backend closes", "akka.http.server.idle-timeout");
    }

    @Test
    void namesTheRefusedOffer() throws Exception {
        FINDS.tells("QueueOffers", "Too many concurrent offers");
    }

    @Test
    void namesTheWritesAndTheCommit() throws Exception {
        FINDS.tells("EarlyCommit", "Broker.append", "committed from 0");
    }
}
