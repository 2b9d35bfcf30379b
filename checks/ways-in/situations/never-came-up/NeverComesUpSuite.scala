import dev.heddle.Heddle
import scala.concurrent.duration._

/** The test for sbt, which does not know JUnit 5. */
class NeverComesUpSuite extends munit.FunSuite {
  override def munitTimeout: Duration = 10.minutes

  test("starts") {
    Heddle.settings().executions(10).check(() => NeverComesUp.scenario())
  }
}
