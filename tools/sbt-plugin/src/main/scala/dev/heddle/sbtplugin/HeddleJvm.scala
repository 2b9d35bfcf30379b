package dev.heddle.sbtplugin

import dev.heddle.report.junit.TestReport.Status
import dev.heddle.runner.{OperatingSystem, UsageException}
import dev.heddle.runner.fork.ForkedJvm
import dev.heddle.runner.process.ExitCode
import dev.heddle.runner.request.{RunRequest, RunTask}
import dev.heddle.runner.result.RunResult
import dev.heddle.runner.schedule.RegressionSchedules
import dev.heddle.runner.settings.{BuildProperties, Setting, SettingArguments, SettingValues, Settings}
import java.lang.management.ManagementFactory
import java.nio.file.Path
import sbt.{File, ForkOptions, Logger, MessageOnlyException, ProjectRef, file}
import scala.collection.JavaConverters._

/** A JVM that runs Heddle for the project in the directory `base`. */
private final case class HeddleJvm(project: ProjectRef, base: File, jars: Seq[File], fork: ForkOptions)(
    val log: Logger) {
  val directory: File = fork.workingDirectory.getOrElse(base)

  def withFork(other: ForkOptions): HeddleJvm = copy(fork = other)(log)

  def withOptions(options: Seq[String]): HeddleJvm = withFork(fork.withRunJVMOptions(fork.runJVMOptions ++ options))

  /** Returns this JVM with the system properties among a task's arguments. */
  def withProperties(arguments: Seq[String]): HeddleJvm =
    withOptions(HeddleJvm.settingsOfSbt ++ arguments.filter(HeddleJvm.isProperty))

  /** Returns a path in the project, relative to the working directory. */
  def path(name: String): Path = directory.toPath.relativize(base.toPath.resolve(name))

  /** Returns the shell command that runs a task in this project. */
  def command(task: String): String = s"sbt '${project.project}/$task'"

  /** Returns a task's settings. Its options override this JVM's properties, which override the environment. */
  def settings(arguments: Seq[String], supported: java.util.List[Setting[_]]): SettingValues = HeddleJvm.checked {
    val options = SettingArguments.parse(arguments.filterNot(HeddleJvm.isProperty).asJava, supported)
    val regressions = path(SettingValues.NONE.get(Settings.REGRESSIONS).toString)
    SettingValues.NONE.withRelocated(Settings.REGRESSIONS, regressions)
      .overriddenBy(settingsOfBuild.restrictedTo(supported)).overriddenBy(options)
  }

  private def settingsOfBuild: SettingValues = HeddleJvm.checked {
    val properties = fork.runJVMOptions.filter(HeddleJvm.isProperty).map { option =>
      val (name, assignment) = option.stripPrefix("-D").span(_ != '=')
      name -> assignment.stripPrefix("=")
    }.toMap
    if (properties.contains("heddle.out")) HeddleJvm.fail("results are always in target/heddle; remove -Dheddle.out")
    BuildProperties.requireKnown(properties.keySet.asJava)
    BuildProperties.read(properties.getOrElse(_, null), environment)
  }

  private def environment: java.util.Map[String, String] = (sys.env ++ fork.envVars).asJava

  /** Runs a task, and logs its result. `out` is relative to the project. */
  def run(task: RunTask, classpath: Seq[File], settings: SettingValues, out: String): RunResult = {
    val ofBuild = settingsOfBuild
    Settings.all.asScala.filter(setting => ofBuild.has(setting) && !settings.has(setting))
      .foreach(setting => log.warn(ofBuild.spelling(setting) + " has no effect on this task"))
    val replay = if (task.isInstanceOf[RunTask.Tests]) "heddleTest --schedule" else "heddleReplay"
    val request = new RunRequest(task, HeddleJvm.existing(classpath), settings, path(out))
    val result = forked(replay).run(request, line => log.info(line))
    show(result)
    result
  }

  /** Runs a command line, and returns its exit code. */
  def runCommand(arguments: Seq[String], classpath: Seq[File]): Int = {
    val words = ForkedJvm.withClassPath(arguments.filterNot(HeddleJvm.isProperty).asJava, HeddleJvm.existing(classpath))
    withProperties(arguments).forked("heddleReplay").runCommand(words, line => log.info(line))
  }

  private def forked(replayTask: String): ForkedJvm = {
    HeddleJvm.checked(OperatingSystem.requireSupported())
    val javaHome = fork.javaHome.getOrElse(file(sys.props("java.home")))
    val host = new ForkedJvm.Host(javaHome.toPath, directory.toPath, environment)
    new ForkedJvm(host, HeddleJvm.existing(jars.filterNot(HeddleJvm.linksToApplication)), fork.runJVMOptions.asJava)
      .replayingWith(command(replayTask + " %s"), directory.toPath).withSettings(settingsOfBuild)
  }

  private def show(result: RunResult): Unit = {
    if (result.isError) log.error(result.verdict.reason)
    result.cases.forEach { one =>
      one.result.status.inReport match {
        case Status.PASSED => log.info(one.headline)
        case Status.SKIPPED => log.warn(one.headline)
        case Status.FAILED | Status.ERROR => log.error(one.headline)
      }
      one.body.forEach(line => log.info(line))
    }
    result.suite.ifPresent { suite =>
      log.info(result.testConclusion)
      suite.pages.ifPresent(pages => log.info("all results: " + pages.html))
    }
  }
}

private object HeddleJvm {

  /** Returns the options of sbt's JVM that code can depend on. */
  def optionsOfSbt: Seq[String] = ManagementFactory.getRuntimeMXBean.getInputArguments.asScala
    .filter(_.matches("--add-.*|--enable-.*|-ea|-D(?!sbt\\.).*"))

  private def settingsOfSbt: Seq[String] =
    sys.props.toSeq.collect { case (name, value) if name.startsWith("heddle.") => s"-D$name=$value" }

  private def isProperty(argument: String): Boolean = argument.startsWith("-D")

  private def existing(classpath: Seq[File]): java.util.List[Path] =
    classpath.filter(_.exists).distinct.map(_.toPath).asJava

  /** Returns true for a part of Heddle that belongs on the scenario's classpath. */
  def linksToApplication(jar: File): Boolean = jar.getName.matches("heddle-(junit|kafka|scala)-.*")

  /** Returns a schedule's scenario class, or its test class with the prefix `test:`. */
  def targetOf(schedule: File): String = {
    if (!schedule.isFile) fail(s"cannot read $schedule: no such file")
    checked(RegressionSchedules.targetOf(schedule.toPath)).orElse("").takeWhile(_ != '#')
  }

  def fail(message: String): Nothing = throw new MessageOnlyException(message)

  /** Reports bad input in one line, without a stack trace. */
  def checked[T](work: => T): T =
    try work
    catch { case mistake: UsageException => fail(mistake.getMessage) }

  /** Fails the task unless all results are passes. */
  def requirePass(results: Seq[RunResult]): Unit = results.foreach(result => requireSuccess(result.verdict.exit))

  def requireSuccess(exit: Int): Unit = exit match {
    case ExitCode.OK => ()
    case ExitCode.VIOLATION => fail("Heddle found a failure; see above")
    case ExitCode.INCONCLUSIVE => fail("Heddle's run is inconclusive; see above for the missing evidence")
    case ExitCode.INTERRUPTED => fail("Heddle was interrupted")
    case _ => fail(s"Heddle exited with code $exit; see above")
  }
}
