package dev.heddle.raft.client;

/** An administrator's request to transfer leadership to another server (thesis §3.10). */
public record TransferLeadership(String to) {

    @Override
    public String toString() {
        return "transfer-leadership " + to;
    }
}
