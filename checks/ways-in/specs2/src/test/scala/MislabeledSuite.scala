import org.junit.runner.RunWith
import org.scalatest.funsuite.AnyFunSuite
import org.specs2.runner.JUnitRunner

/** A ScalaTest suite that names the wrong runner. It passes in sbt, which ignores the annotation. */
@RunWith(classOf[JUnitRunner])
class MislabeledSuite extends AnyFunSuite {
  test("adds") {
    assert(1 + 1 == 2)
  }
}
