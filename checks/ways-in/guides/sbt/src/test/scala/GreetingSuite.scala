import scala.concurrent.ExecutionContext.Implicits.global
import scala.concurrent.duration._
import scala.concurrent.{Await, Future, Promise}

class GreetingSuite extends munit.FunSuite {
  test("races") {
    val first = Promise[String]()
    Future(first.trySuccess("hello"))
    Future(first.trySuccess("goodbye"))
    assertEquals(Await.result(first.future, 3.seconds), "hello")
  }

  test("has the settings") {
    assertEquals(sys.props("shop"), "open")
  }
}
