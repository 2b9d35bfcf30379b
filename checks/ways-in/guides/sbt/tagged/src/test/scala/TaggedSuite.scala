import org.scalatest.Tag
import org.scalatest.funsuite.AnyFunSuite

class TaggedSuite extends AnyFunSuite:
  test("adds")(assert(1 + 1 == 2))
  test("needs Docker", Tag("Docker"))(fail("this test must not run"))

class ManualSuite extends AnyFunSuite:
  test("needs a person")(fail("this test must not run"))
