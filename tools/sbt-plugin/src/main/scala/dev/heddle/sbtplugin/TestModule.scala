package dev.heddle.sbtplugin

import sbt._

/** The test classes of a project, each with its framework, and the build's `testOptions`. */
private final case class TestModule(
    jvm: HeddleJvm, classpath: Seq[File], tests: Map[String, TestFramework], own: Seq[TestOption]) {

  /** Runs the selected tests, and returns the exit codes of the runs that had something to check. */
  def run(selection: TestArguments): Seq[Int] = {
    val (classes, unsupported) = tests.keys.toSeq.sorted.filter(isEnabled).filter(isSelected(_, selection))
      .partition(tests(_).implClassNames.exists(_.matches("(?i).*(scalatest|munit|junit|jupiter|specs2|testng).*")))
    if (classes.nonEmpty && own.exists(_.isInstanceOf[Tests.Setup])) jvm.log.warn("heddleTest ignores Tests.Setup")
    val filters = classes.map(tests).distinct.map(framework => framework -> filtersOf(framework, selection)).toMap
    // Frameworks with different filters need separate runs.
    val exits = classes.groupBy(tests.andThen(filters)).toSeq.sortBy(_._2.head).zipWithIndex.flatMap {
      case ((options, group), i) => run(group, options, TestModule.Out + (if (i == 0) "" else s"-${i + 1}"), selection)
    }
    unsupported.foreach(name => jvm.log.warn(s"unsupported: $name uses a framework that Heddle cannot run;" +
      " to accept unsupported tests, use --accept-unsupported"))
    val accepted = jvm.setting("acceptUnsupported", selection.words).exists(_ != "false")
    if (unsupported.isEmpty || accepted) exits else exits :+ HeddleJvm.Unsupported
  }

  private def isEnabled(test: String): Boolean = own.forall {
    case Tests.Filter(accepts) => accepts(test)
    case Tests.Filters(any) => any.isEmpty || any.exists(_(test))
    case Tests.Exclude(names) => !names.exists(_ == test)
    case _ => true
  }

  private def isSelected(test: String, selection: TestArguments): Boolean =
    selection.includes(test) && jvm.setting("schedule", selection.words).map(jvm.directory.toPath.resolve(_).toFile)
      .forall(schedule => schedule.isFile && HeddleJvm.targetOf(schedule) == "test:" + test)

  private def filtersOf(framework: TestFramework, selection: TestArguments): Seq[String] = {
    val ofBuild = own.collect { case Tests.Argument(only, words) if only.forall(_ == framework) => words }
    val isScalaTest = framework.implClassNames.exists(_.contains("scalatest"))
    (ofBuild :+ selection.ofFramework).flatMap { words =>
      TestArguments.translate(words.toList, isScalaTest, word => jvm.log.warn(s"heddleTest ignores '$word'"))
    }
  }

  private def run(classes: Seq[String], filters: Seq[String], out: String, selection: TestArguments): Option[Int] = {
    val exit = IO.withTemporaryFile("heddle-tests", "") { list =>
      IO.writeLines(list, classes)
      jvm.run(Seq("test", "--selected=" + list) ++ jvm.places(out, selection.words) ++ filters ++ selection.options,
        classpath, "heddleTest --schedule")
    }
    // If there is a summary, all tests were filtered out or skipped, which is fine if others run.
    Some(exit).filterNot(_ == HeddleJvm.NothingChecked && !selection.replays && (jvm.base / out / "summary.md").exists)
  }
}

private object TestModule {
  private val Out = "target/heddle/test"

  def deleteSummary(project: File): Unit =
    IO.delete(((project / Out).getParentFile * ("test" | "test-*") * "*").get.filter(_.isFile))

  /** Returns the framework of each test class. */
  def frameworks(tests: Seq[TestDefinition], all: Map[TestFramework, testing.Framework]): Map[String, TestFramework] = {
    val pairs = for {
      test <- tests
      (framework, loaded) <- all.toSeq.sortBy(_._2.name)
      if loaded.fingerprints.exists(TestFramework.matches(_, test.fingerprint))
    } yield test.name -> framework
    pairs.toMap
  }

  /** Runs one project at a time, as each uses all cores. */
  def runAll(modules: Seq[TestModule], selection: TestArguments): Unit = {
    val exits = modules.sortBy(_.jvm.project.project).flatMap(_.run(selection))
    if (exits.isEmpty) HeddleJvm.fail("no test was checked; correct the class, the filters or the schedule's path")
    HeddleJvm.requirePass(exits)
  }
}
