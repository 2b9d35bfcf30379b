package dev.heddle.extensions.trials.script;

import dev.heddle.harness.inject.command.RequestList;

/** A request of the scenario's list, with its receiver. */
public record ListedSend(String node, String command) {
    /** Returns the request's name, without the body of a derived edit. */
    public String name() {
        return RequestList.nameIn(command);
    }
}
