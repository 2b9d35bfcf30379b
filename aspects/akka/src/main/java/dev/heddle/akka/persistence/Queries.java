package dev.heddle.akka.persistence;

import java.lang.reflect.Method;

/** The queries of one read journal. This interface can be loaded even if Akka's query library is missing. */
public interface Queries {

    /** Returns the result of a read journal method, in the Java or Scala API. */
    Object answer(Method method, Object[] arguments);
}
