package dev.heddle.report.explanation;

import dev.heddle.harness.run.StepListener;
import dev.heddle.harness.schedule.event.Action;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.ClientRequest;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.report.explanation.ClientOperations.Sent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

/** A listener that takes snapshots of the state which a request has met, if it then succeeds. */
final class GoodMoments implements StepListener {
    /** The time after which a reply is so late that the state which its request met on arrival may have been bad. */
    private static final long SLOW_NANOS = TimeUnit.SECONDS.toNanos(5);

    private final String kind;
    private final Set<String> roles;
    private final ClientOperations operations = new ClientOperations();
    private final Map<ClientRequest, Attempt> attempts = new HashMap<>();
    private final List<Snapshot> snapshots = new ArrayList<>();
    private int firstOfLast;
    private int steps;
    private int requests;
    private boolean isRecovering;

    /** @param workers the parties that have worked for the request so far */
    private record Attempt(List<Snapshot> onArrival, Set<String> workers) {}

    GoodMoments(String kind, Set<String> roles) {
        this.kind = kind;
        this.roles = roles;
    }

    @Override
    public boolean recordsLog() {
        return true;
    }

    @Override
    public void begins(World world) {
        world.log().notes().begin(true, "");
        world.log().heap().begin(List.of());
    }

    @Override
    public void stepped(Action action, World world) {
        Set<String> parties = Parties.ofStep(world, world.log().notes().take());
        if (action instanceof Pending step && attempts.containsKey(step.request())) {
            attempts.get(step.request()).workers.addAll(parties);
        }
        for (Sent sent : operations.read(world, steps++)) {
            if (sent.reply.isEmpty() && sent.request.kind().equals(kind)) {
                sample(sent, world);
            } else if (sent.hasSucceeded() && attempts.containsKey(sent.request)) {
                keep(sent, attempts.remove(sent.request), world);
            }
        }
    }

    /** Takes the first, second, fourth … request, and begins anew in the recovery phase. */
    private void sample(Sent sent, World world) {
        if (!isRecovering && !world.phases().isBeforeRecovery()) {
            isRecovering = true;
            requests = 0;
        }
        requests++;
        if (Integer.bitCount(requests) == 1) {
            attempts.put(sent.request, new Attempt(Snapshot.ofRoles(world, roles), new HashSet<>()));
        }
    }

    /** A party that the request has not needed may be in a bad state, so it counts only if none of its role has. */
    private void keep(Sent sent, Attempt attempt, World world) {
        boolean isSlow = sent.end.orElseThrow().nanos() - sent.begin.nanos() > SLOW_NANOS;
        Set<String> workingRoles = attempt.workers.stream().map(Parties::roleOf).collect(Collectors.toSet());
        firstOfLast = snapshots.size();
        (isSlow ? Snapshot.ofRoles(world, roles) : attempt.onArrival).stream()
                .filter(one -> attempt.workers.contains(one.party()) || !workingRoles.contains(one.role()))
                .forEach(snapshots::add);
    }

    List<Snapshot> snapshots() {
        return snapshots;
    }

    /** Returns the snapshots for the last request that has succeeded. */
    List<Snapshot> lastSnapshots() {
        return snapshots.subList(firstOfLast, snapshots.size());
    }
}
