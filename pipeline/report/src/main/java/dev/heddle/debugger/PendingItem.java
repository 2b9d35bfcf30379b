package dev.heddle.debugger;

import dev.heddle.harness.schedule.event.Handover;

/**
 * A pending message, timer or task.
 *
 * @param number its 1-based number in the list, which is valid until the next step
 * @param group the heading in the list: {@code n1 -> n2}, {@code timers} or {@code mailboxes and tasks}
 * @param event the event that delivers it
 * @param note a remark, or empty
 * @param blockedReason the reason why it cannot be delivered now, or empty
 */
public record PendingItem(int number, String group, Handover event, String note, String blockedReason) {
    /** Returns true if the item can be delivered now. */
    public boolean ready() {
        return blockedReason.isEmpty();
    }

    /** Returns the schedule line for this item's event, without the first word. */
    public String name() {
        String line = event.line();
        return line.substring(line.indexOf(' ') + 1);
    }
}
