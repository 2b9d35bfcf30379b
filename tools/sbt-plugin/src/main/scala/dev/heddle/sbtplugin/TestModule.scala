package dev.heddle.sbtplugin

import dev.heddle.harness.support.file.OutputFiles
import dev.heddle.runner.request.RunTask
import dev.heddle.runner.result.RunResult
import dev.heddle.runner.settings.{SettingValues, Setting => HeddleSetting, Settings => HeddleSettings}
import dev.heddle.system.suite.MultiJvmSpec
import sbt._
import scala.collection.JavaConverters._

/**
 * The test classes of a project, each with its framework, and the build's `testOptions`. The results go to the
 * directory `out` of the project.
 */
private final case class TestModule(
    jvm: HeddleJvm, classpath: Seq[File], tests: Map[String, TestFramework], own: Seq[TestOption], out: String) {

  /** Returns the classes that the build and the user have selected. */
  def selected(selection: TestArguments): Seq[String] =
    tests.keys.toSeq.sorted.filter(isEnabled).filter(test => selection.includes(test) || selection.includes(nameOf(test)))

  /** Returns the name by which users select a class: that of its multi-JVM spec, or else its own. */
  private def nameOf(test: String): String =
    MultiJvmSpec.nameOf(test).filter(spec => tests.contains(MultiJvmSpec.firstNodeOf(spec))).orElse(test)

  /** Returns the number of classes, in which a multi-JVM spec counts once. */
  def count(classes: Seq[String]): Int = classes.map(nameOf).distinct.size

  /** Runs the selected tests. They share the time with the others of the build, which has `total` in all. */
  def run(selection: TestArguments, total: Int): Seq[RunResult] = {
    val replayed = settings(selection.options ++ selection.ofFramework.filter(_.startsWith("-Dheddle.")))
      .find(HeddleSettings.SCHEDULE).map[File](jvm.directory.toPath.resolve(_).toFile)
    val (classes, unsupported) = selected(selection)
      .filter(test => !replayed.isPresent || isScheduleOf(test, replayed.get))
      .partition(whyUnsupported(_).isEmpty)
    if (classes.nonEmpty && own.exists(_.isInstanceOf[Tests.Setup])) jvm.log.warn("heddleTest ignores Tests.Setup")
    val filters = classes.map(tests).distinct.map(framework => framework -> filtersOf(framework, selection)).toMap
    // Frameworks with different filters need separate runs. ScalaTest's timeout factor does not affect the others.
    val factors = filters.values.flatten.filter(_.startsWith(TestArguments.TimeoutFactor)).toSeq
    val byFilter = classes.groupBy(test => filters(tests(test)).diff(factors) ++ factors).toSeq.sortBy(_._2.head)
    val groups = if (byFilter.isEmpty && unsupported.nonEmpty) Seq((Nil, Nil)) else byFilter
    val unrunnable = unsupported.map(test => new RunTask.Unrunnable(test, "", whyUnsupported(test).mkString))
    groups.zipWithIndex.map { case ((options, group), i) =>
      val isFirst = i == 0
      val listed = new RunTask.ByBuild(
        group.asJava, (if (isFirst) unrunnable else Nil).asJava, count(group).toDouble / total)
      run(listed, options ++ selection.options, if (isFirst) out else s"$out-${i + 1}")
    }
  }

  private def whyUnsupported(test: String): Option[String] =
    if (!tests(test).implClassNames.exists(_.matches("(?i).*(scalatest|munit|junit|jupiter|specs2|testng).*")))
      Some("uses a framework that Heddle cannot run")
    else if (out == TestModule.MultiJvmOut && nameOf(test) == test)
      Some("belongs to no spec; end the name of one of the spec's classes with MultiJvmNode1")
    else None

  private def isEnabled(test: String): Boolean = own.forall {
    case Tests.Filter(accepts) => accepts(test)
    case Tests.Filters(any) => any.isEmpty || any.exists(_(test))
    case Tests.Exclude(names) => !names.exists(_ == test)
    case _ => true
  }

  private def isScheduleOf(test: String, schedule: File): Boolean =
    schedule.isFile && HeddleJvm.targetOf(schedule) == "test:" + nameOf(test)

  private def settings(options: Seq[String]): SettingValues = jvm.withProperties(options)
    .settings(TestArguments.withoutFilter(options), HeddleSettings.ofRun(HeddleSetting.Scope.EXISTING_TESTS))

  private def filtersOf(framework: TestFramework, selection: TestArguments): Seq[String] = {
    val ofBuild = own.collect { case Tests.Argument(only, words) if only.forall(_ == framework) => words }
    val isScalaTest = framework.implClassNames.exists(_.contains("scalatest"))
    (ofBuild :+ selection.ofFramework).flatMap { words =>
      TestArguments.translate(words.toList, isScalaTest, word => jvm.log.warn(s"heddleTest ignores '$word'"))
    }
  }

  private def run(listed: RunTask.ByBuild, options: Seq[String], directory: String): RunResult = {
    val task = new RunTask.Tests(listed, TestArguments.filter(options), jvm.path(directory))
    jvm.withProperties(options).run(task, classpath, settings(options), directory)
  }
}

private object TestModule {
  val Out = "target/heddle/test"
  val MultiJvmOut = "target/heddle/test-multi-jvm"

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
    val total = modules.map(module => module.count(module.selected(selection))).sum
    // A project may have only filtered or skipped tests, if others run.
    val results = modules.sortBy(_.jvm.project.project).flatMap(_.run(selection, total)).filterNot(_.checkedNoTest)
    if (results.isEmpty) HeddleJvm.fail("no test was checked; correct the class, the filters or the schedule's path")
    HeddleJvm.requirePass(results)
  }
}
