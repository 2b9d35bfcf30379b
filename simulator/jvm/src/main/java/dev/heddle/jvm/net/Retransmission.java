package dev.heddle.jvm.net;

import dev.heddle.harness.schedule.event.TimerKind;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.delivery.EnvironmentTimer;
import dev.heddle.harness.world.delivery.Timer;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/** The retries by which one end of a connection tries to reach an unresponsive machine. The defaults match Linux. */
public final class Retransmission {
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

    /** Returns the socket's schedule of keep-alive probes, or null if it sends none. */
    Supplier<Retransmission.Plan> keepAlive = () -> null;
    /** True if this end has given up on a silent peer. */
    boolean timedOut;
    /** The timeout that overrides each plan's own, or 0. */
    private long userTimeoutSeconds;

    private final Connection connection;
    private final Port port;
    private Plan plan;
    private Timer next;

    Retransmission(Connection connection, Port port) {
        this.connection = connection;
        this.port = port;
    }

    /** Makes this end probe a silent peer, as {@code SO_KEEPALIVE} does. */
    public void keepAlive(int idleSeconds, int intervalSeconds, int probes) {
        keepAlive = () -> Plan.ofKeepAlive(idleSeconds, intervalSeconds, probes);
    }

    /** Makes this end give up on a silent peer after some time, as {@code TCP_USER_TIMEOUT} does; 0 for the default. */
    public void userTimeout(int millis) {
        userTimeoutSeconds = (millis + 999L) / 1000;
    }

    /**
     * Starts retrying, unless retries are already in progress. Data retransmission supersedes keep-alive probes.
     *
     * @param wanted null to skip retrying
     */
    void begin(Plan wanted) {
        if (wanted == null) {
            return;
        }
        boolean supersedes = wanted == DATA && plan != DATA;
        if (plan != null && !supersedes) {
            return;
        }
        if (next != null) {
            port.cancel(next);
        }
        plan = wanted;
        pause(0, plan.firstPauseSeconds);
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
                begin(keepAlive.get());
            } else if (connection.transmitter.reachesPeer()) {
                plan = null;
                connection.probe();
            } else if (total == giveUpSeconds) {
                timedOut = true;
                if (connection.isEstablished()) {
                    connection.node().hitUntil(port.nowNanos());
                }
                connection.abort();
            } else {
                pause(total, Math.min(2 * seconds, plan.longestPauseSeconds));
            }
        });
        port.arm(next);
        if (plan == CONNECT || plan == DATA) {
            // A peer that is back is noticed only at the next attempt.
            Timer attempt = next;
            port.marks().addAftereffect(
                    () -> attempt.armed() && !connection.isOver(), connection.transmitter::reachesPeer);
        }
    }
}
