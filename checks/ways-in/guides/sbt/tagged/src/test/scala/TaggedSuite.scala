import org.scalatest.Tag
import org.scalatest.concurrent.ScaledTimeSpans
import org.scalatest.funsuite.AnyFunSuite

class TaggedSuite extends AnyFunSuite with ScaledTimeSpans:
  test("has the build's timeout factor")(assert(spanScaleFactor == 4))
  test("needs Docker", Tag("Docker"))(fail("this test must not run"))

class ManualSuite extends AnyFunSuite:
  test("needs a person")(fail("this test must not run"))
