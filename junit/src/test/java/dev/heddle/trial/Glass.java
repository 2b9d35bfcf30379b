package dev.heddle.trial;

import akka.actor.AbstractActor;

/** An actor that is filled drop by drop and holds three drops. */
final class Glass extends AbstractActor {
    static final int HOLDS = 3;

    /** The system property that ends a hang. A static field would not reach the class loader under test. */
    static final String RELEASED = "glass.released";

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
        boolean loops = hangs;
        while (loops) {
            loops = System.getProperty(RELEASED) == null;
        }
        if (drops < HOLDS || spills) {
            drops++;
        }
    }
}
