package dev.heddle.harness.search.strategy;

import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.search.interleaving.ChoicePointRecorder;
import dev.heddle.harness.search.interleaving.ChoicePoints;
import dev.heddle.harness.world.Port;
import dev.heddle.harness.world.Preemptions;
import dev.heddle.harness.world.World;
import dev.heddle.harness.world.delivery.Pending;
import dev.heddle.harness.world.delivery.TimeModel;
import dev.heddle.harness.world.thread.ChoicePoint;
import dev.heddle.harness.world.thread.TestNode;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BooleanSupplier;
import java.util.function.IntSupplier;

/** The choice points of tests that run one after the other. */
public final class ChoicePointsByTest {
    private final List<ChoicePoints> byTest;
    private final IntSupplier runningTest;

    /**
     * @param known the choice points from an earlier execution, in the order of the tests
     * @param runningTest returns the number of tests that have finished
     */
    public ChoicePointsByTest(List<ChoicePoints> known, IntSupplier runningTest) {
        byTest = new ArrayList<>(known);
        this.runningTest = runningTest;
    }

    /** Records an execution, starting before any code runs. Returns the action to run before each step. */
    public Runnable record(World world) {
        world.preemptions().depth(Depth.LIBRARIES);
        ChoicePointRecorder recorder = new ChoicePointRecorder();
        world.preemptions().search(new Preemptions.Preemptor() {
            @Override
            public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
                add(operation, world, current());
                recorder.record(choicePoint(operation, world.port()), runsAlone(operation, world.model()), current());
                return false;
            }

            @Override
            public void forgetObjects() {
                recorder.forgetObjects();
            }
        });
        return () -> current().addStep();
    }

    static void add(Preemptions.Reached operation, World world, ChoicePoints points) {
        if (operation.sharing() != Preemptions.Sharing.NONE) {
            points.addSharedVariable(operation.site().variable(),
                    operation.sharing() == Preemptions.Sharing.CONFLICTING);
        }
        if (!runsAlone(operation, world.model())) {
            points.addOperation(choicePoint(operation, world.port()));
        }
    }

    /** Returns the choice points that are known for the test with the given 0-based position. */
    public ChoicePoints of(int test) {
        while (byTest.size() <= test) {
            byTest.add(new ChoicePoints());
        }
        return byTest.get(test);
    }

    int runningTest() {
        return runningTest.getAsInt();
    }

    ChoicePoints current() {
        return of(runningTest());
    }

    /** Returns true for the test's own set-up and assertions, during which nothing else can run. */
    static boolean runsAlone(Preemptions.Reached operation, TimeModel model) {
        return TestNode.isTestThread(operation.owner().name()) && !model.hasWorkSoon();
    }

    static ChoicePoint choicePoint(Preemptions.Reached operation, Port port) {
        Pending handled = port.handled();
        String thread = handled != null && handled.receiver() == operation.owner()
                ? handled.sequence()
                : operation.owner().name();
        return new ChoicePoint(thread, operation.site(), operation.target());
    }
}
