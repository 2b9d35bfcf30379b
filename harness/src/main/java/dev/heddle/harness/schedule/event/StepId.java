package dev.heddle.harness.schedule.event;

/**
 * The name of a step in the default schedule. It does not depend on times or on message contents, so it stays valid if
 * other steps move.
 *
 * @param label the label of the message, timer or task
 * @param occurrence the 1-based position among the owner's steps with this label
 */
public record StepId(String owner, String label, int occurrence) {}
