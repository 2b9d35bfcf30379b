class SlowSuite extends munit.FunSuite {
  test("is excluded by the build".tag(munit.Slow))(fail("this test must not run"))
}
