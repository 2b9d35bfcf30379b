package com.example;

import akka.actor.AbstractActor;

/** An actor that holds three drops. */
public final class Glass extends AbstractActor {
    private final boolean spills;
    private int drops;

    Glass(boolean spills) {
        this.spills = spills;
    }

    int drops() {
        return drops;
    }

    @Override
    public Receive createReceive() {
        return receiveBuilder().matchEquals("pour", pour -> {
            if (drops < 3 || spills) {
                drops++;
            }
        }).build();
    }
}
