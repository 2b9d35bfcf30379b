package dev.heddle.sbtplugin

import dev.heddle.harness.support.file.OutputFiles
import dev.heddle.runner.request.RunTask
import dev.heddle.runner.result.RunResult
import dev.heddle.runner.settings.{SettingValues, Setting => HeddleSetting, Settings => HeddleSettings}
import sbt._
import scala.collection.JavaConverters._

/** The test classes of a project, each with its framework, and the build's `testOptions`. */
private final case class TestModule(
    jvm: HeddleJvm, classpath: Seq[File], tests: Map[String, TestFramework], own: Seq[TestOption]) {

  /** Runs the selected tests. */
  def run(selection: TestArguments): Seq[RunResult] = {
    val replayed = settings(selection.options ++ selection.ofFramework.filter(_.startsWith("-Dheddle.")))
      .find(HeddleSettings.SCHEDULE).map[File](jvm.directory.toPath.resolve(_).toFile)
    val (classes, unsupported) = tests.keys.toSeq.sorted.filter(isEnabled).filter(selection.includes)
      .filter(test => !replayed.isPresent || isScheduleOf(test, replayed.get))
      .partition(tests(_).implClassNames.exists(_.matches("(?i).*(scalatest|munit|junit|jupiter|specs2|testng).*")))
    if (classes.nonEmpty && own.exists(_.isInstanceOf[Tests.Setup])) jvm.log.warn("heddleTest ignores Tests.Setup")
    val filters = classes.map(tests).distinct.map(framework => framework -> filtersOf(framework, selection)).toMap
    // Frameworks with different filters need separate runs. ScalaTest's timeout factor does not affect the others.
    val factors = filters.values.flatten.filter(_.startsWith(TestArguments.TimeoutFactor)).toSeq
    val byFilter = classes.groupBy(test => filters(tests(test)).diff(factors) ++ factors).toSeq.sortBy(_._2.head)
    val groups = if (byFilter.isEmpty && unsupported.nonEmpty) Seq((Nil, Nil)) else byFilter
    val unrunnable = unsupported.map(new RunTask.Unrunnable(_, "", "uses a framework that Heddle cannot run"))
    groups.zipWithIndex.map {
      case ((options, group), 0) => run(group, unrunnable, options ++ selection.options, TestModule.Out)
      case ((options, group), i) => run(group, Nil, options ++ selection.options, s"${TestModule.Out}-${i + 1}")
    }
  }

  private def isEnabled(test: String): Boolean = own.forall {
    case Tests.Filter(accepts) => accepts(test)
    case Tests.Filters(any) => any.isEmpty || any.exists(_(test))
    case Tests.Exclude(names) => !names.exists(_ == test)
    case _ => true
  }

  private def isScheduleOf(test: String, schedule: File): Boolean =
    schedule.isFile && HeddleJvm.targetOf(schedule) == "test:" + test

  private def settings(options: Seq[String]): SettingValues = jvm.withProperties(options)
    .settings(TestArguments.withoutFilter(options), HeddleSettings.ofRun(HeddleSetting.Scope.EXISTING_TESTS))

  private def filtersOf(framework: TestFramework, selection: TestArguments): Seq[String] = {
    val ofBuild = own.collect { case Tests.Argument(only, words) if only.forall(_ == framework) => words }
    val isScalaTest = framework.implClassNames.exists(_.contains("scalatest"))
    (ofBuild :+ selection.ofFramework).flatMap { words =>
      TestArguments.translate(words.toList, isScalaTest, word => jvm.log.warn(s"heddleTest ignores '$word'"))
    }
  }

  private def run(
      classes: Seq[String], unrunnable: Seq[RunTask.Unrunnable], options: Seq[String], out: String): RunResult = {
    val selection = new RunTask.ByBuild(classes.asJava, unrunnable.asJava)
    val task = new RunTask.Tests(selection, TestArguments.filter(options), jvm.path(out))
    jvm.withProperties(options).run(task, classpath, settings(options), out)
  }
}

private object TestModule {
  private val Out = "target/heddle/test"

  def deleteSummary(project: File): Unit =
    ((project / Out).getParentFile * ("test" | "test-*")).get.foreach(out => OutputFiles.deleteSummaries(out.toPath))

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
    // A project may have only filtered or skipped tests, if others run.
    val results = modules.sortBy(_.jvm.project.project).flatMap(_.run(selection)).filterNot(_.checkedNoTest)
    if (results.isEmpty) HeddleJvm.fail("no test was checked; correct the class, the filters or the schedule's path")
    HeddleJvm.requirePass(results)
  }
}
