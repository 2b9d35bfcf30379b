package dev.heddle.trial;

import akka.actor.AbstractActor;

/** An actor that is filled drop by drop and holds three drops. */
final class Glass extends AbstractActor {
    static final int HOLDS = 3;

    private final boolean spills;
    private final boolean hangs;
    private int drops;

    Glass(boolean spills, boolean hangs) {
        this.spills = spills;
        this.hangs = hangs;
    }

    int drops() {
        return drops;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().matchEquals("pour", pour -> poured()).build();
    }

    private void poured() {
        long turns = 0;
        while (hangs && turns >= 0) {
            turns = turns + 1 & 0xffff;
        }
        if (drops < HOLDS || spills) {
            drops++;
        }
    }
}
