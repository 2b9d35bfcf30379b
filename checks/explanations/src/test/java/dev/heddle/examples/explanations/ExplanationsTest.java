package dev.heddle.examples.explanations;

import dev.heddle.explanationfiles.SavedSchedules;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The explanations of bugs, most of which others have reported. Each explanation must name the known cause. */
@Tag("slow")
class ExplanationsTest {
    @AutoClose
    private static final SavedSchedules SCHEDULES = new SavedSchedules(ExplanationsTest.class);

    @Test
    void namesThePoisonPillAndTheDeadLetter() throws Exception {
        SCHEDULES.tells("PassivatedCustomer", "PoisonPill", "dead letter");
    }

    @Test
    void namesTheClosedConnectionAndItsSetting() throws Exception {
        SCHEDULES.tells("KeepAliveRace", "backend closes", "akka.http.server.idle-timeout");
    }

    @Test
    void namesTheRefusedOffer() throws Exception {
        SCHEDULES.tells("QueueOffers", "Too many concurrent offers");
    }

    @Test
    void namesTheWritesAndTheCommit() throws Exception {
        SCHEDULES.tells("EarlyCommit", "Broker.append", "committed from 0");
    }

    @Test
    void namesTheBadStateAndTheLinesThatOnlyTheFailureLogs() throws Exception {
        SCHEDULES.tells("KeptPermit", "RateService.permits is 0, but was 1", "for the token MASKED",
                "DEBUG: the bank has failed, with password=MASKED", "thrown in RateService.askBank");
    }

    @Test
    void keepsTheNormalLevelIfLoggingChangesTheExecution() throws Exception {
        SCHEDULES.tells("KeptPermitWithSlowLog", "logging at DEBUG would change this execution");
    }
}
