package dev.heddle.sbtplugin

import java.util.ResourceBundle
import lmcoursier.{CoursierConfiguration, CoursierDependencyResolution}
import sbt.Keys._
import sbt._
import sbt.complete.DefaultParsers.spaceDelimited
import scala.util.Properties

/** The tasks that run Heddle on a project and on those that it aggregates. Other tasks are unchanged. */
object HeddlePlugin extends AutoPlugin {
  object autoImport {

    /** The scenarios in `src/heddle`. They see the project's classes and test libraries, but not its tests. */
    val Heddle: Configuration = config("heddle").hide

    val heddleTest = inputKey[Unit]("Runs the tests under many schedules, and explains those that are flaky.")
    val heddleInit = inputKey[Unit]("Writes a starter scenario for the service, and runs it once.")
    val heddleFuzz = inputKey[Unit]("Replays the regression schedules, and searches the scenarios in src/heddle.")
    val heddleReplay = inputKey[Unit]("Replays the given schedules, or those in src/test/heddle.")
    val heddle = inputKey[Unit]("Runs any other command, such as report or audit, with the scenarios' classpath.")
  }
  import autoImport._

  private val heddleJars = taskKey[Seq[File]]("Heddle's own classpath.")
  private val heddleService = taskKey[ServiceModule]("The project's application, without its scenarios.")
  private val heddleScenarios = taskKey[ScenarioModule]("The project's compiled scenarios.")
  private val heddleTests = taskKey[Seq[TestModule]]("The project's compiled tests, and its multi-JVM specs.")

  private val OldestJava = "25"
  private val projects = ScopeFilter(inAggregates(ThisProject))
  private val arguments = spaceDelimited("<argument>")

  override def trigger: PluginTrigger = allRequirements
  override def requires: Plugins = plugins.JvmPlugin
  override def projectConfigurations: Seq[Configuration] = Seq(Heddle)

  override def projectSettings: Seq[Setting[_]] = scenarioSources ++ modules ++ Seq(
    heddleTest := Def.inputTaskDyn {
      requireJava()
      val selection = TestArguments(arguments.parsed)
      // If the compilation fails, an earlier summary must not stand for this run.
      if (!selection.replays) baseDirectory.all(projects).value.foreach(TestModule.deleteSummary)
      Def.task(TestModule.runAll(heddleTests.?.all(projects).value.flatten.flatten, selection))
    }.evaluated,
    heddleFuzz := ScenarioModule.fuzz(heddleScenarios.?.all(projects).value.flatten, arguments.parsed),
    heddleReplay := ScenarioModule.replay(heddleScenarios.?.all(projects).value.flatten, arguments.parsed),
    heddle := heddleScenarios.value.runCommand(arguments.parsed),
    heddleInit := Def.inputTaskDyn {
      val service = ServiceModule.choose(heddleService.?.all(projects).value.flatten, arguments.parsed)
      service.writeScenario()
      val project = service.jvm.project
      Def.task(service.runScenario((project / heddleScenarios).value.classpath))
    }.evaluated
  ) ++ Seq(heddleTest, heddleInit, heddleFuzz, heddleReplay, heddle).map(_ / aggregate := false)

  /** Stops a task before it loads a class of Heddle that sbt's JDK cannot read. */
  private def requireJava(): Unit = if (!Properties.isJavaAtLeast(OldestJava)) {
    throw new MessageOnlyException(
      s"heddle: ${Properties.javaHome} is Java ${Properties.javaVersion}; run sbt with JDK $OldestJava")
  }

  private def scenarioSources: Seq[Setting[_]] = inConfig(Heddle)(Defaults.configSettings ++ Seq(
    unmanagedSourceDirectories := Seq(baseDirectory.value / "src" / "heddle"),
    unmanagedResourceDirectories := Seq(baseDirectory.value / "src" / "heddle" / "resources"),
    // The project's lint rules would reject the starter scenario.
    scalacOptions := Nil,
    javaOptions := Nil,
    bspEnabled := (baseDirectory.value / "src" / "heddle").exists,
    javacOptions := Seq("-proc:none"),
    dependencyClasspath := (Test / dependencyClasspath).value ++
      Attributed.blankSeq(heddleJars.value.filter(_.getName.startsWith("heddle-")))
  ))

  private def modules: Seq[Setting[_]] = Seq(
    heddleJars := resolveHeddle.value,
    heddleService := ServiceModule(
      scenarioJvm.value,
      (Test / dependencyClasspath).value.files,
      (Compile / mainClass).value.fold((Compile / discoveredMainClasses).value)(Seq(_)),
      HeddleJvm.optionsOfSbt.filter(_.startsWith("-Dconfig.")) ++ (Compile / run / javaOptions).value),
    heddleScenarios := ScenarioModule(
      scenarioJvm.value,
      (Heddle / products).value,
      (Test / dependencyClasspath).value.files),
    heddleTests := ordinaryTests.value +: MultiJvmModule.of(jvm).value.toSeq
  )

  private def ordinaryTests = Def.task {
    TestModule(
      Some((Test / forkOptions).value).filter(_ => (Test / fork).value).foldLeft(jvm.value)(_.withFork(_))
        .withOptions((Heddle / javaOptions).value),
      (Test / fullClasspath).value.files,
      TestModule.frameworks((Test / definedTests).value, (Test / loadedTestFrameworks).value),
      (Test / test / testOptions).value,
      TestModule.Out)
  }

  /** Returns a JVM that resembles sbt's own, in which code runs unless it is forked. */
  private def jvm = Def.task {
    val fork = ForkOptions().withJavaHome(javaHome.value).withWorkingDirectory((ThisBuild / baseDirectory).value)
    HeddleJvm(thisProjectRef.value, baseDirectory.value, heddleJars.value, fork)(streams.value.log)
      .withOptions(HeddleJvm.optionsOfSbt)
  }

  /** Returns the JVM for scenarios. They set the system properties of their processes themselves. */
  private def scenarioJvm = Def.task {
    jvm.value.withOptions((Compile / run / javaOptions).value.filterNot(_.matches("-(D|Xm|javaagent|agent).*")))
      .withOptions((Heddle / javaOptions).value)
  }

  /** Resolves Heddle separately from the project's libraries. It may be in the repository of this plugin. */
  private def resolveHeddle = Def.task {
    requireJava()
    val own = csrConfiguration.value
    val ofPlugins = loadedBuild.value.units(thisProjectRef.value.build).unit.plugins.pluginData.resolvers
    val resolution = CoursierDependencyResolution(CoursierConfiguration()
      .withResolvers((own.resolvers ++ ofPlugins.toSeq.flatten).distinct)
      .withCredentials(own.credentials).withCache(own.cache).withLogger(own.logger).withAutoScalaLibrary(false))
    val version = ResourceBundle.getBundle("dev.heddle.sbtplugin.versions").getString("heddle")
    val (directory, log) = (streams.value.cacheDirectory, streams.value.log)
    Seq("heddle-cli", "heddle-kafka", "heddle-scala").flatMap { artifact =>
      resolution.retrieve("dev.heddle" % artifact % version, None, directory, log)
        .fold(missing => throw missing.resolveException, identity)
    }.distinct
  }
}
