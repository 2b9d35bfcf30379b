package dev.heddle.aspects;

import akka.actor.ActorCell;
import akka.actor.dungeon.FaultHandling;
import akka.dispatch.Envelope;
import akka.dispatch.sysmsg.SystemMessage;
import dev.heddle.akka.Advice;
import dev.heddle.akka.CellState;
import dev.heddle.akka.ControlledCell;
import org.aspectj.lang.annotation.SuppressAjWarnings;

/** Advice on the code that runs actors: it identifies the running actor, which is the real sender of its messages. */
public aspect Acting {
    declare parents : ActorCell implements ControlledCell;

    private transient CellState ActorCell.cellState;

    public CellState ActorCell.cellState() {
        return cellState;
    }

    public void ActorCell.cellState(CellState state) {
        cellState = state;
    }

    pointcut handling(ActorCell cell) : execution(void ActorCell.invoke(Envelope)) && this(cell);

    pointcut handlingSystemMessage(ActorCell cell) :
            execution(void ActorCell.systemInvoke(SystemMessage)) && this(cell);

    before(ActorCell cell) : handling(cell) {
        Advice.begins(cell);
    }

    before(ActorCell cell) : handlingSystemMessage(cell) {
        Advice.enters(cell);
    }

    after(ActorCell cell) : handling(cell) || handlingSystemMessage(cell) {
        Advice.ends(cell);
    }

    /** Runs inside the code that supervision covers, unlike {@link #handling}. */
    before(ActorCell cell) : execution(void ActorCell.receiveMessage(Object)) && this(cell) {
        Advice.receives(cell);
    }

    /** Advises the trait, because the method that Scala 3 adds to the class is synthetic and cannot be advised. */
    before(ActorCell cell, Throwable thrown) : execution(void FaultHandling.handleInvokeFailure(..))
            && within(FaultHandling) && this(cell) && args(*, thrown) {
        Advice.threw(cell, thrown);
    }

    /** If its journal fails or rejects an event, a persistent actor only logs the cause. */
    @SuppressAjWarnings("adviceDidNotMatch")
    before(Throwable cause) :
            (call(void *.onRecoveryFailure(Throwable, ..)) || call(void *.onPersistFailure(Throwable, ..))
            || call(void *.onPersistRejected(Throwable, ..)))
            && within(akka.persistence..*) && args(cause, ..) {
        Advice.supervised(cause);
    }

    /** Typed supervision catches exceptions before the cell does. */
    @SuppressAjWarnings("adviceDidNotMatch")
    before(Throwable thrown) :
            execution(void akka.actor.typed..AbstractSupervisor.log(*, Throwable, ..)) && args(*, thrown, ..) {
        Advice.supervised(thrown);
    }
}
