package dev.heddle.aspects;

import akka.actor.ActorCell;
import akka.actor.ActorPath;
import akka.actor.ActorRef;
import akka.actor.ActorSystemImpl;
import akka.actor.LocalActorRefProvider;
import akka.actor.dungeon.Children;
import dev.heddle.akka.Advice;

/** Advice on the uids and names that Akka generates. */
public aspect ActorNames {
    int around() : execution(int akka.actor.ActorCell*.newUid()) {
        return Advice.current() == null ? proceed() : Advice.uid();
    }

    /** Advises the trait, because the method that Scala 3 adds to the class is synthetic and cannot be advised. */
    String around(ActorCell parent) :
            execution(String Children.randomName()) && within(Children) && this(parent) {
        return Advice.namesTopLevel(parent) ? Advice.topLevelName() : proceed(parent);
    }

    ActorPath around() : execution(ActorPath LocalActorRefProvider.tempPath(..)) {
        return Advice.askPath(proceed());
    }

    after() returning(ActorRef actor) : execution(ActorRef ActorSystemImpl.actorOf(..)) {
        Advice.created(actor);
    }
}
