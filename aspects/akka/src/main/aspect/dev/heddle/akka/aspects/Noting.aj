package dev.heddle.akka.aspects;

import akka.actor.ActorRef;
import com.typesafe.config.ConfigValue;
import dev.heddle.akka.actor.BacklogAdvice;
import dev.heddle.akka.actor.ExplanationAdvice;
import dev.heddle.akka.actor.StreamAdvice;
import dev.heddle.loading.Advises;

/** Advice needed only for explanations: it records timeout settings and where messages end up. */
public aspect Noting {
    @Advises(value = "akka.event.SubchannelClassification", method = "publish", optional = true)
    before(Object event) : execution(void akka.event.SubchannelClassification.publish(Object))
            && within(akka.event.SubchannelClassification) && args(event) {
        ExplanationAdvice.beforePublish(event);
        BacklogAdvice.beforePublish(event);
    }

    @Advises(value = "akka.pattern.PromiseActorRef", method = "$bang", optional = true)
    before(Object message) : execution(void akka.pattern.PromiseActorRef.$bang(Object, *)) && args(message, *) {
        ExplanationAdvice.beforeReply(message);
    }

    @Advises(value = "akka.actor.StashSupport", method = "stash", optional = true)
    after(Object stash) returning :
            execution(void akka.actor.StashSupport.stash()) && within(akka.actor.StashSupport) && this(stash) {
        ExplanationAdvice.afterStash();
        BacklogAdvice.stashes(stash);
    }

    @Advises(value = "akka.actor.typed.internal.StashBufferImpl", method = "stash", optional = true)
    after(Object buffer, Object message) returning :
            execution(* akka.actor.typed..StashBufferImpl.stash(*)) && this(buffer) && args(message) {
        ExplanationAdvice.afterStash(buffer, message);
        BacklogAdvice.stashes(buffer, message);
    }

    @Advises(value = "akka.actor.typed.internal.StashBufferImpl", method = {}, optional = true)
    before(Object buffer) : execution(* akka.actor.typed..StashBufferImpl.*dropHead*()) && this(buffer) {
        ExplanationAdvice.beforeUnstash(buffer);
    }

    @Advises(value = "akka.actor.dungeon.FaultHandling", method = "faultRecreate", optional = true)
    before(Throwable cause) : execution(void akka.actor.dungeon.FaultHandling.faultRecreate(Throwable))
            && within(akka.actor.dungeon.FaultHandling) && args(cause) {
        ExplanationAdvice.onRestart(cause);
    }

    @Advises(value = "akka.actor.typed.internal.RestartSupervisor", method = "prepareRestart", optional = true)
    before(Throwable cause) :
            execution(* akka.actor.typed..RestartSupervisor.*prepareRestart(*, Throwable)) && args(*, cause) {
        ExplanationAdvice.onRestart(cause);
    }

    @Advises(value = "akka.actor.typed.internal.RestartSupervisor", method = "prepareRestart", optional = true)
    after() throwing(Throwable thrown) : execution(* akka.actor.typed..RestartSupervisor.*prepareRestart(..)) {
        ExplanationAdvice.onFailedRestart(thrown);
    }

    @Advises(value = "akka.actor.dungeon.FaultHandling", method = "terminate", optional = true)
    before(Object cell) : execution(void akka.actor.dungeon.FaultHandling.terminate()) && this(cell)
            && within(akka.actor.dungeon.FaultHandling) {
        ExplanationAdvice.beforeStop(cell);
    }

    @Advises(value = "akka.actor.ActorCell", method = "become", optional = true)
    before() : execution(void akka.actor.ActorCell.become(scala.PartialFunction, boolean)) {
        ExplanationAdvice.beforeBecome();
    }

    /** Records an overflow. A stage asks its strategy for a log level whenever it is about to drop an element. */
    @Advises(value = "akka.stream.OverflowStrategies$Drop*", method = "logLevel", optional = true)
    before(Object strategy) : execution(int akka.stream..*Drop*.logLevel()) && this(strategy) {
        StreamAdvice.onOverflow(strategy);
    }

    @Advises(value = "akka.stream.impl.QueueSource$$anon$*", method = {}, optional = true)
    before(Object element) :
            execution(* akka.stream..*.offer(Object)) && this(akka.stream.stage.GraphStageLogic) && args(element) {
        StreamAdvice.onOffer(element);
    }

    @Advises(value = "akka.stream.impl.BoundedSourceQueueStage$*", method = {}, optional = true)
    after(Object element) returning(Object result) :
            execution(akka.stream.QueueOfferResult akka.stream..*.offer(Object)) && args(element) {
        StreamAdvice.onOffer(element);
        StreamAdvice.onOfferResult(element, result);
    }

    @Advises(value = "akka.actor.FunctionRef", method = "$bang", optional = true)
    before(ActorRef function, Object message) :
            execution(void akka.actor.FunctionRef.$bang(Object, *)) && this(function) && args(message, *) {
        StreamAdvice.beforeTellToFunction(function, message);
    }

    @Advises(value = {"akka.stream.impl.BoundedBuffer", "akka.stream.impl.FixedSizeBuffer$FixedSizeBuffer"},
            method = "enqueue", optional = true)
    after(Object buffer, Object element) returning :
            execution(void akka.stream..*Buffer.enqueue(Object)) && this(buffer) && args(element) {
        StreamAdvice.onBuffer(buffer, element);
        BacklogAdvice.buffers(buffer, element);
    }

    @Advises(value = {"akka.stream.impl.BoundedBuffer", "akka.stream.impl.FixedSizeBuffer$FixedSizeBuffer"},
            method = "dequeue", optional = true)
    after(Object buffer) returning(Object element) : execution(* akka.stream..*Buffer.dequeue()) && this(buffer) {
        StreamAdvice.onEmit(buffer, element);
    }

    @Advises(value = "akka.stream.scaladsl.MergeHub$MergedSourceLogic", method = {}, optional = true)
    before(Object hub, Object event) :
            execution(void akka.stream..*MergedSourceLogic.*enqueue(*)) && this(hub) && args(event) {
        StreamAdvice.onMergeHubEvent(hub, event);
    }

    @Advises(value = "akka.stream.scaladsl.MergeHub$MergedSourceLogic", method = {}, optional = true)
    before(Object hub, Object event) :
            execution(* akka.stream..*MergedSourceLogic.*onEvent(*)) && this(hub) && args(event) {
        StreamAdvice.onEmit(hub, event);
    }

    @Advises(value = "akka.stream.impl.fusing.Filter$$anon$*", method = {}, optional = true)
    after(Object element) returning(Object result) : call(Object scala.Function1.apply(Object)) && args(element)
            && withincode(void akka.stream.impl.fusing..*.onPush()) {
        StreamAdvice.afterFilter(element, Boolean.FALSE.equals(result));
    }

    /** Records that {@code collect} has no case for an element. Its fallback returns itself. */
    @Advises(value = "akka.stream.impl.fusing.Collect$$anon$*", method = {}, optional = true)
    after(Object element, Object fallback) returning(Object result) :
            call(Object scala.PartialFunction.applyOrElse(Object, *)) && args(element, fallback)
            && withincode(void akka.stream.impl.fusing..*.onPush()) {
        StreamAdvice.afterFilter(element, result == fallback);
    }

    @Advises(value = {"akka.stream.UniqueKillSwitch", "akka.stream.SharedKillSwitch"}, method = "shutdown",
            optional = true)
    before() : execution(void akka.stream..*KillSwitch.shutdown()) {
        StreamAdvice.beforeKillSwitch();
    }

    @Advises(value = "akka.stream.impl.fusing.GraphInterpreter", method = "runAsyncInput", optional = true)
    before(Object event) : execution(void akka.stream..GraphInterpreter.runAsyncInput(..)) && args(*, event, ..) {
        StreamAdvice.beforeStageEvent(event);
    }

    @Advises(value = "com.typesafe.config.impl.SimpleConfig", method = "find", optional = true)
    Object around(String path) : execution(* com.typesafe.config.impl.SimpleConfig.find(String, *)) && args(path, *) {
        return ExplanationAdvice.onSettingRead(path, (ConfigValue) proceed(path));
    }
}
