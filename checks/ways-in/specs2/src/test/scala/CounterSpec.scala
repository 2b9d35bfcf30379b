import org.apache.pekko.actor.{ActorRef, ActorSystem, Props}
import org.apache.pekko.pattern.ask
import org.specs2.mutable.Specification
import org.specs2.specification.AfterAll
import scala.concurrent.duration._
import scala.concurrent.{Await, Future}

/** A sound example, and one that reads the counter without waiting for the increment. */
class CounterSpec extends Specification with AfterAll {
  private lazy val system = ActorSystem("counters")

  def afterAll(): Unit = Await.ready(system.terminate(), 1.minute)

  private def read(counter: ActorRef): Int = Await.result(counter.ask(Read)(1.minute).mapTo[Int], 1.minute)

  "counts in order" >> {
    val counter = system.actorOf(Props(new Counter))
    counter ! Increment
    read(counter) must_== 1
  }

  "counts in the background" >> {
    val counter = system.actorOf(Props(new Counter))
    val sent = Future(counter ! Increment)(system.dispatcher)
    val count = Future(read(counter))(system.dispatcher)
    Await.result(count, 1.minute) must_== 1
  }
}
