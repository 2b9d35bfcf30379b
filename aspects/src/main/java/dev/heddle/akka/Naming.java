package dev.heddle.akka;

import akka.actor.ActorPath;

/** Deterministic replacements for the uids and names that Akka takes from global counters and generators. */
final class Naming {
    private final SystemController controller;
    private int nextUid;

    Naming(SystemController controller) {
        this.controller = controller;
    }

    /** Sets the uid of the next actor, which is a node's top-level actor; 0 for none. */
    void nextUid(int uid) {
        nextUid = uid;
    }

    /** Returns the uid of a new actor, which is also its hash code. It is never 0. */
    int uid() {
        int given = nextUid;
        nextUid = 0;
        if (given != 0) {
            return given;
        }
        NodeSlot slot = controller.slot();
        return slot == null ? (int) controller.infrastructure().draw() | 1 : slot.nextUid();
    }

    /** Returns a name for an actor that a node creates at top level without a name. */
    String topLevelName() {
        NodeSlot slot = controller.slot();
        return "$" + slot.name() + "-" + slot.nextName();
    }

    /**
     * Returns the path that the answer to an ask is sent to.
     *
     * @param original the path that Akka would use
     */
    ActorPath askPath(ActorPath original) {
        NodeSlot slot = controller.slot();
        if (slot == null || original.name().contains(NodeRegistry.ASK)) {
            return original;
        }
        return original.parent().child(slot.name() + NodeRegistry.ASK + slot.nextAsk());
    }
}
