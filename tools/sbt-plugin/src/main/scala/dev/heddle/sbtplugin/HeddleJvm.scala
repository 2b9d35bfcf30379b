package dev.heddle.sbtplugin

import java.lang.ProcessBuilder
import java.lang.management.ManagementFactory
import java.util.Locale
import java.util.jar.{Attributes, Manifest}
import sbt._
import scala.collection.JavaConverters._
import scala.sys.process.{Process, ProcessLogger}

/** A JVM that runs Heddle's command line for the project in the directory `base`. */
private final case class HeddleJvm(project: ProjectRef, base: File, jars: Seq[File], fork: ForkOptions)(
    val log: Logger) {
  val directory: File = fork.workingDirectory.getOrElse(base)

  def withFork(other: ForkOptions): HeddleJvm = copy(fork = other)(log)

  def withOptions(options: Seq[String]): HeddleJvm = withFork(fork.withRunJVMOptions(fork.runJVMOptions ++ options))

  /** Returns a path in the project, relative to the working directory. */
  def path(name: String): String = directory.toPath.relativize((base / name).toPath).toString

  /** Returns the shell command that runs a task in this project. */
  def command(task: String): String = s"sbt '${project.project}/$task'"

  /** Returns a setting's value in the arguments, the properties or the environment. */
  def setting(name: String, arguments: Seq[String]): Option[String] = {
    val option = "--" + name.replaceAll("[A-Z]", "-$0").toLowerCase(Locale.ROOT)
    val words = (arguments ++ HeddleJvm.settingsOfSbt ++ fork.runJVMOptions).flatMap(_.split("=", 2)) :+ ""
    words.sliding(2).collectFirst { case Seq(key, value) if key == option || key == s"-Dheddle.$name" => value }
      .orElse((sys.env ++ fork.envVars).get("HEDDLE_" + name.toUpperCase(Locale.ROOT)).filter(_.nonEmpty))
  }

  def regressions(arguments: Seq[String]): String = setting("regressions", arguments).getOrElse(path("src/test/heddle"))

  /** Returns the options that keep a run's files in the project. */
  def places(out: String, arguments: Seq[String]): Seq[String] = {
    if (setting("out", arguments).nonEmpty) HeddleJvm.fail("results are always in target/heddle; remove 'out'")
    val default = if (setting("regressions", arguments).isEmpty) Seq("--regressions=" + regressions(Nil)) else Nil
    default :+ ("--out=" + path(out))
  }

  /** Turns the optimizing compiler off unless it pays off. For a service, it does only after some minutes. */
  private def compiler(arguments: Seq[String], classpath: Seq[File]): Option[String] = {
    val searches = Seq("fuzz", "test", "minimize", "merge", "audit").exists(arguments.headOption.contains)
    val isService = classpath.exists(_.getName.matches("(akka-http|pekko-http|play-server|kafka-clients)[-_].*"))
    val isShort = setting("time", arguments).fold(setting("executions", arguments).isEmpty)(
      _.matches("[1-5]m|[12]?\\d?\\ds"))
    if (searches && !(isService && isShort)) None else Some("-XX:TieredStopAtLevel=1")
  }

  /**
   * Runs a command, and returns its exit code.
   *
   * @param arguments the command and its options; those that begin with `-D` go to the JVM
   * @param replay the task that replays a schedule
   */
  def run(arguments: Seq[String], classpath: Seq[File], replay: String): Int = IO.withTemporaryDirectory { temporary =>
    val (properties, others) = arguments.partition(_.startsWith("-D"))
    val words = HeddleJvm.Options ++ compiler(others, classpath) ++ fork.runJVMOptions ++
      HeddleJvm.settingsOfSbt ++ properties ++
      Seq("-Dheddle.replay=" + command(replay + " %s"), "-javaagent:" + HeddleJvm.agent(temporary)) ++
      Seq("-cp", Path.makeString(jars.filterNot(HeddleJvm.linksToApplication)), "dev.heddle.cli.Main") ++ others ++
      Seq("--from-build", "--classpath=" + Path.makeString(classpath.filter(_.exists).distinct))
    // A file can hold a classpath of any length, and keeps properties with passwords out of the process list.
    IO.writeLines(temporary / "arguments", words.map("\"" + _.replace("\\", "\\\\").replace("\"", "\\\"") + "\""))
    val java = fork.javaHome.getOrElse(file(sys.props("java.home"))) / "bin" / "java"
    // Two streams would have two readers, which reorder the lines.
    val builder = new ProcessBuilder(java.getPath, "@" + (temporary / "arguments")).redirectErrorStream(true)
    builder.environment.putAll((fork.envVars + ("HEDDLE_PARENT_PID" -> ProcessHandle.current.pid.toString)).asJava)
    val process = Process(builder.directory(directory)).run(ProcessLogger(line => log.info(line)))
    try process.exitValue()
    finally process.destroy()
  }
}

private object HeddleJvm {
  val NothingChecked = 2
  val Violation = 10
  val Unsupported = 13
  val Interrupted = 130

  /** The options of Heddle's launcher script that matter most. */
  private val Options = Seq("-XX:+IgnoreUnrecognizedVMOptions", "--sun-misc-unsafe-memory-access=allow",
    "-XX:-OmitStackTraceInFastThrow", "-XX:MetaspaceSize=256m", "-XX:ReservedCodeCacheSize=240m", "-Xlog:disable",
    "-XX:+UnlockExperimentalVMOptions", "-XX:SymbolTableSize=524288", "-XX:C1MaxInlineSize=20",
    "-XX:MaxInlineLevel=4", "-XX:FreqInlineSize=80", "-XX:InlineSmallCode=600", "-XX:LoopOptsCount=5",
    "-Dsun.stdout.encoding=UTF-8", "-Dstdout.encoding=UTF-8")

  /** Returns the options of sbt's JVM that code can depend on. */
  def optionsOfSbt: Seq[String] = ManagementFactory.getRuntimeMXBean.getInputArguments.asScala
    .filter(_.matches("--add-.*|--enable-.*|-ea|-D(?!sbt\\.).*"))

  private def settingsOfSbt: Seq[String] =
    sys.props.toSeq.collect { case (name, value) if name.startsWith("heddle.") => s"-D$name=$value" }

  /** Returns true for a part of Heddle that belongs on the scenario's classpath. */
  def linksToApplication(jar: File): Boolean = jar.getName.matches("heddle-(junit|kafka|scala)-.*")

  private def agent(directory: File): File = {
    val manifest = new Manifest
    manifest.getMainAttributes.put(Attributes.Name.MANIFEST_VERSION, "1.0")
    manifest.getMainAttributes.putValue("Premain-Class", "dev.heddle.jvm.agent.Agent")
    manifest.getMainAttributes.putValue("Can-Retransform-Classes", "true")
    IO.jar(Nil, directory / "agent.jar", manifest, None)
    directory / "agent.jar"
  }

  /** Returns a schedule's scenario class, or its test class with the prefix `test:`. */
  def targetOf(schedule: File): String = {
    if (!schedule.isFile) fail(s"cannot read $schedule: no such file")
    IO.readLines(schedule).find(_.startsWith("target:")).fold("")(_.stripPrefix("target:").trim.takeWhile(_ != '#'))
  }

  def fail(message: String): Nothing = throw new MessageOnlyException(message)

  /** Fails the task unless all exit codes are 0. */
  def requirePass(exits: Seq[Int]): Unit = exits.find(_ != 0).foreach {
    case Violation => fail("Heddle found a failure; see above")
    case Interrupted => fail("Heddle was interrupted")
    case exit => fail(s"Heddle exited with code $exit; see above")
  }
}
