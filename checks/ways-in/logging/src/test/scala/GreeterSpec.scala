import akka.actor.testkit.typed.scaladsl.{LogCapturing, LoggingTestKit, ScalaTestWithActorTestKit}
import akka.actor.typed.scaladsl.Behaviors
import org.scalatest.wordspec.AnyWordSpecLike

/** A spec that aborts if SLF4J 2 replaces SLF4J 1.7, because Logback 1.2 is then ignored. */
class GreeterSpec extends ScalaTestWithActorTestKit with AnyWordSpecLike with LogCapturing {
  "A greeter" must {
    "log its greeting" in {
      val greeter = spawn(Behaviors.receive[String] { (context, name) =>
        context.log.info("hello, {}", name)
        Behaviors.same
      })
      LoggingTestKit.info("hello, world").expect(greeter ! "world")
    }
  }
}
