package dev.heddle.jvm.net;

import dev.heddle.harness.delivery.EnvironmentTimer;
import dev.heddle.harness.delivery.Timer;
import dev.heddle.harness.event.TimerKind;
import dev.heddle.harness.world.Port;
import java.util.concurrent.TimeUnit;

/** The retries by which one end of a connection tries to reach an unresponsive machine. The defaults match Linux. */
final class Retransmission {
    /** The retry plans for connecting ({@code tcp_syn_retries}), and for delivering data ({@code tcp_retries2}). */
    static final Plan CONNECT = new Plan(1, 64, 127);
    static final Plan DATA = new Plan(1, 120, 925);

    /**
     * The timing of the retries. Each pause is twice as long as the last, up to a limit.
     *
     * @param giveUpSeconds the time at which the connection fails
     */
    record Plan(long firstPauseSeconds, long longestPauseSeconds, long giveUpSeconds) {
        static Plan ofKeepAlive(int idleSeconds, int intervalSeconds, int probes) {
            return new Plan(idleSeconds, intervalSeconds, idleSeconds + (long) intervalSeconds * probes);
        }
    }

    /** The timeout that overrides each plan's own, or 0. */
    long userTimeoutSeconds;

    private final Connection connection;
    private final Port port;
    private Plan plan;
    private Timer next;

    Retransmission(Connection connection, Port port) {
        this.connection = connection;
        this.port = port;
    }

    /**
     * Starts retrying, unless retries are already in progress. Data retransmission supersedes keep-alive probes.
     *
     * @param wanted null to skip retrying
     */
    void begin(Plan wanted) {
        if (wanted != null && (plan == null || wanted == DATA && plan != DATA)) {
            if (next != null) {
                port.cancel(next);
            }
            plan = wanted;
            pause(0, plan.firstPauseSeconds);
        }
    }

    private void pause(long waitedSeconds, long seconds) {
        long giveUpSeconds =
                userTimeoutSeconds == 0 ? plan.giveUpSeconds : Math.max(userTimeoutSeconds, plan.firstPauseSeconds);
        long total = Math.min(waitedSeconds + seconds, giveUpSeconds);
        long dueNanos = port.nowNanos() + TimeUnit.SECONDS.toNanos(total - waitedSeconds);
        next = new EnvironmentTimer(connection.node(), TimerKind.TCP_RETRANSMISSION.label(), dueNanos, () -> {
            if (connection.isOver()) {
                return;
            } else if (plan == CONNECT && connection.isEstablished()) {
                plan = null;
                begin(connection.keepAlive.get());
            } else if (connection.transmitter.reachesPeer()) {
                plan = null;
                connection.probe();
            } else if (total == giveUpSeconds) {
                connection.timeOut();
            } else {
                pause(total, Math.min(2 * seconds, plan.longestPauseSeconds));
            }
        });
        port.arm(next);
    }
}
