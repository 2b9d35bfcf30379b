package dev.heddle.harness.inject.command;

import java.util.Optional;

/**
 * Something that an operator asks a node to do, such as a transfer of leadership. Its command is its name, followed by
 * the name of a member.
 *
 * @param undo the name of the action that reverses it, if it weakens the system as removing a member does
 */
public record OperatorAction(String name, Optional<String> undo) {
    /** The client that sends these commands. */
    public static final String CLIENT = "operator";
}
