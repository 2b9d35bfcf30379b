package dev.heddle

import dev.heddle.api.{HttpReply, NodeSpec, ProcessScenario, Session, States}
import java.util.concurrent.ExecutionException
import scala.concurrent.duration.{Duration, FiniteDuration}
import scala.concurrent.{Await, Future}
import scala.jdk.CollectionConverters._
import scala.language.implicitConversions
import scala.reflect.ClassTag

/** Conversions and extension methods for scenarios in Scala 2.13 and 3. Import all of them. */
package object scaladsl {
  implicit def durationToJava(duration: FiniteDuration): java.time.Duration =
    java.time.Duration.ofNanos(duration.toNanos)

  implicit def seqToJava[A](seq: Seq[A]): java.util.List[A] = seq.asJava

  /** Lets rows, records and replies be read as a `Seq`. */
  implicit def listToScala[A](list: java.util.List[A]): Seq[A] =
    if (list.getClass.getName.startsWith("dev.heddle.")) new ListView(list) else list.asScala.toSeq

  // Heddle's own lists notice whether a property asserts their emptiness or reads them. A copy would hide that.
  private final class ListView[A](list: java.util.List[A]) extends scala.collection.immutable.AbstractSeq[A] {
    override def apply(index: Int): A = list.get(index)
    override def length: Int = list.size
    override def iterator: Iterator[A] = list.iterator.asScala
    override def isEmpty: Boolean = list.isEmpty
    override def toString: String = list.toString
  }

  implicit final class ScenarioOps(scenario: ProcessScenario) {

    /** Like `client`, for code that returns a future. A session ends with its future, and fails if that does. */
    def asyncClient(name: String)(code: Session => Future[Any]): ProcessScenario =
      scenario.client(name, session => { resultOf(code(session)); () })
  }

  implicit final class SessionOps(session: Session) {

    /** Like `call`, for a library that returns a future. Blocks the session until the future completes. */
    def await[A](request: Any)(future: => Future[A]): A = session.call(request, () => resultOf(future))
  }

  implicit final class StatesOps(states: States) {

    /** Returns the replies of a type that clients have received, oldest first. */
    def repliesOf[A: ClassTag]: Seq[A] = states.replies(boxedClass[A])

    /** Returns the running actors and states of a type, as `all` does. */
    def allOf[A: ClassTag]: Seq[A] = states.all(boxedClass[A])

    /** Returns the state of a node, or `None` while it is down. */
    def get[S](node: NodeSpec[S]): Option[S] = if (states.isUp(node)) Option(states.of(node)) else None
  }

  implicit final class ReplyOps(reply: HttpReply) {

    /** Returns the value of a header. The case of its name is ignored. */
    def header(name: String): Option[String] =
      reply.headers.asScala.collectFirst { case (key, value) if key.equalsIgnoreCase(name) => value }
  }

  private def boxedClass[A](implicit tag: ClassTag[A]): Class[A] =
    java.lang.invoke.MethodType.methodType(tag.runtimeClass).wrap.returnType.asInstanceOf[Class[A]]

  // A future wraps errors, such as a failed assertion.
  private def resultOf[A](future: Future[A]): A =
    try Await.result(future, Duration.Inf)
    catch { case boxed: ExecutionException if boxed.getCause != null => throw boxed.getCause }
}
