package dev.heddle.sbtplugin

import sbt._

/** The tests of a project, with the build's `testOptions`. */
private final case class TestModule(jvm: HeddleJvm, classpath: Seq[File], tests: Seq[String], own: Seq[TestOption]) {
  private def isEnabled(test: String): Boolean = own.forall {
    case Tests.Filter(accepts) => accepts(test)
    case Tests.Filters(any) => any.isEmpty || any.exists(_(test))
    case Tests.Exclude(names) => !names.exists(_ == test)
    case _ => true
  }

  /** Runs the selected tests. Returns the exit code, unless there was nothing to check. */
  def run(selection: TestArguments): Option[Int] = {
    val classes = tests.filter(isEnabled).filter(selection.includes)
    if (classes.isEmpty) return None
    if (own.exists(_.isInstanceOf[Tests.Setup])) jvm.log.warn("heddleTest does not run the build's Tests.Setup")
    val filters = (own.collect { case Tests.Argument(_, words) => words } :+ selection.ofFramework)
      .flatMap(words => TestArguments.translate(words.toList, word => jvm.log.warn(s"heddleTest ignores '$word'")))
    val exit = IO.withTemporaryFile("heddle-tests", "") { list =>
      IO.writeLines(list, classes)
      jvm.run(Seq("test", "--selected=" + list) ++ jvm.places(TestModule.Out, selection.options) ++ filters ++
        selection.options, classpath, "heddleTest --schedule")
    }
    // Code 2 with a summary means that all tests were filtered out or skipped, which is fine if others run.
    Some(exit).filterNot(_ == 2 && !selection.replays && (jvm.base / TestModule.Out / "summary.md").exists)
  }
}

private object TestModule {
  private val Out = "target/heddle/test"

  def deleteSummary(project: File): Unit = IO.delete(IO.listFiles(project / Out).filter(_.isFile))

  /** Runs one project at a time, as each uses all cores. */
  def runAll(modules: Seq[TestModule], selection: TestArguments): Unit = {
    val exits = modules.sortBy(_.jvm.project.project).flatMap(_.run(selection))
    if (exits.isEmpty) HeddleJvm.fail("no test was checked; select a class with tests that are not filtered out")
    HeddleJvm.requirePass(exits)
  }
}
