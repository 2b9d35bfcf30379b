package dev.heddle.sbtplugin

import dev.heddle.runner.request.RunTask
import dev.heddle.runner.result.RunResult
import dev.heddle.runner.schedule.RegressionSchedules
import dev.heddle.runner.settings.{SearchSettings, SettingValues, Settings => HeddleSettings}
import java.lang.reflect.{Method, Modifier}
import java.net.URLClassLoader
import sbt._
import scala.collection.JavaConverters._

/** The scenarios of a project, which are compiled into the directories `products`. */
private final case class ScenarioModule(jvm: HeddleJvm, products: Seq[File], application: Seq[File]) {
  def classpath: Seq[File] = products ++ application ++ jvm.jars.filter(HeddleJvm.linksToApplication)

  /** The top-level classes and objects with their scenario methods, as `CLASS#METHOD`. No class is initialized. */
  lazy val scenarios: Seq[String] = {
    val loader = new URLClassLoader(Path.toURLs(classpath ++ jvm.jars), ClassLoader.getPlatformClassLoader)
    try for {
      (_, path) <- products.flatMap(Path.selectSubpaths(_, "*.class" -- "*$*")).sortBy(_._2)
      owner = loader.loadClass(path.stripSuffix(".class").replace('/', '.')) if !Modifier.isAbstract(owner.getModifiers)
      method <- owner.getMethods.toSeq.sortBy(_.getName) if ScenarioModule.isScenario(method)
    } yield s"${owner.getName}#${method.getName}"
    finally loader.close()
  }

  def owns(schedule: File): Boolean = scenarios.exists(_.startsWith(HeddleJvm.targetOf(schedule) + "#"))

  def runCommand(arguments: Seq[String]): Unit = HeddleJvm.requireSuccess(jvm.runCommand(arguments, classpath))

  private def fuzz(scenario: String, options: Seq[String]): RunResult = {
    val configured = jvm.withProperties(options)
    // A service with servers can take many minutes to minimize, and the explanation comes only afterwards.
    val chosen = SettingValues.NONE.`with`(HeddleSettings.MINIMIZE_TIME, "1m")
      .overriddenBy(configured.settings(options, HeddleSettings.ofFuzz))
    val settings = HeddleJvm.checked(SearchSettings.interactive(chosen, SearchSettings.freshSeed))
    jvm.log.info(s"running $scenario, ${new SearchSettings(settings).caseName}")
    configured.run(new RunTask.Fuzz(scenario, RunTask.Regressions.REPLAY), classpath, settings, ScenarioModule.Out)
  }

  private def replay(schedules: Seq[File], options: Seq[String]): RunResult = jvm.withProperties(options)
    .run(new RunTask.Schedules(schedules.map(_.toPath).asJava), classpath, replaySettings(options), ScenarioModule.Out)

  private def replaySettings(options: Seq[String]): SettingValues =
    jvm.withProperties(options).settings(options, HeddleSettings.ofSchedules)

  private def regressionSchedules(options: Seq[String]): Seq[File] = HeddleJvm.checked {
    new RegressionSchedules(replaySettings(options).get(HeddleSettings.REGRESSIONS), _ => true).schedules.asScala
      .map(_.toFile)
  }
}

private object ScenarioModule {
  private val Out = "target/heddle"

  private def isScenario(method: Method): Boolean =
    method.getReturnType.getName.matches("dev.heddle.api.\\w*Scenario") && !method.isSynthetic &&
      method.getParameterTypes.forall(_.getName == "dev.heddle.api.Setup")

  /** Searches each scenario that the leading arguments name as `CLASS` or `CLASS#METHOD`. */
  def fuzz(modules: Seq[ScenarioModule], arguments: Seq[String]): Unit = {
    val (names, options) = arguments.span(!_.startsWith("-"))
    val searches = (if (names.isEmpty) Seq("*") else names).flatMap { name =>
      val wanted = GlobFilter(s"*.$name") | GlobFilter(s"*.$name#*")
      val found = for (module <- modules; one <- module.scenarios if wanted.accept("." + one)) yield (module, one)
      if (found.isEmpty) HeddleJvm.fail(s"no public scenario in src/heddle matches '$name'; heddleInit writes one")
      found
    }
    HeddleJvm.requirePass(searches.map { case (module, scenario) => module.fuzz(scenario, options) })
  }

  /** Replays the schedules that the leading arguments name, or else the scenarios' regression schedules. */
  def replay(modules: Seq[ScenarioModule], arguments: Seq[String]): Unit = {
    val (names, options) = arguments.span(!_.startsWith("-"))
    val schedules = if (names.nonEmpty) names.map(file) else modules
      .flatMap(_.regressionSchedules(options)).distinct.sorted
      .filterNot(HeddleJvm.targetOf(_).startsWith("test:"))
    if (schedules.isEmpty) HeddleJvm.fail("src/test/heddle contains no scenario schedules; specify a file")
    val owners = schedules.groupBy(schedule => modules.find(_.owns(schedule)).getOrElse(HeddleJvm.fail(
      s"$schedule belongs to no scenario in src/heddle; correct its target or, for a test, use heddleTest --schedule")))
    HeddleJvm.requirePass(modules.filter(owners.contains).map(module => module.replay(owners(module), options)))
  }
}
