package dev.heddle.harness.search.strategy;

import dev.heddle.harness.schedule.event.Depth;
import dev.heddle.harness.search.interleaving.Survey;
import dev.heddle.harness.search.interleaving.Surveyor;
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

/** The surveys of tests that run one after the other. */
public final class Surveys {
    private final List<Survey> byTest;
    private final IntSupplier runningTest;

    /**
     * @param known the surveys from an earlier execution, in the order of the tests
     * @param runningTest returns the number of tests that have finished
     */
    public Surveys(List<Survey> known, IntSupplier runningTest) {
        byTest = new ArrayList<>(known);
        this.runningTest = runningTest;
    }

    /** Surveys an execution, starting before any code runs. Returns the action to run before each step. */
    public Runnable record(World world) {
        world.preemptions().depth(Depth.LIBRARIES);
        Surveyor surveyor = new Surveyor();
        world.preemptions().search(new Preemptions.Preemptor() {
            @Override
            public boolean preempts(Preemptions.Reached operation, BooleanSupplier canStop) {
                add(operation, world, current());
                surveyor.record(choicePoint(operation, world.port()), runsAlone(operation, world.model()), current());
                return false;
            }

            @Override
            public void forgetObjects() {
                surveyor.forgetObjects();
            }
        });
        return () -> current().addStep();
    }

    static void add(Preemptions.Reached operation, World world, Survey survey) {
        if (operation.sharing() != Preemptions.Sharing.NONE) {
            survey.addSharedVariable(operation.site().variable(),
                    operation.sharing() == Preemptions.Sharing.CONFLICTING);
        }
        if (!runsAlone(operation, world.model())) {
            survey.addOperation(choicePoint(operation, world.port()));
        }
    }

    /** Returns the survey of the test with the given 0-based position, which is empty if nothing is known. */
    public Survey of(int test) {
        while (byTest.size() <= test) {
            byTest.add(new Survey());
        }
        return byTest.get(test);
    }

    int runningTest() {
        return runningTest.getAsInt();
    }

    Survey current() {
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
