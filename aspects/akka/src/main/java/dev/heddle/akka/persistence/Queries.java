package dev.heddle.akka.persistence;

import java.lang.reflect.Method;

/** The queries of one read journal. This interface can be loaded even if Akka's library for queries is missing. */
public interface Queries {

    /** Returns the result of a method of the read journal, in Java's or Scala's API. */
    Object answer(Method method, Object[] arguments);
}
