package dev.heddle.sbtplugin

import sbt._

/** A project that may be a service. `options` are those of the JVM that normally runs it. */
private final case class ServiceModule(jvm: HeddleJvm, classpath: Seq[File], mains: Seq[String], options: Seq[String]) {
  def writeScenario(): Unit = init(classpath, Seq("--no-run"))

  def runScenario(withScenario: Seq[File]): Unit = {
    init(withScenario, Nil)
    jvm.log.info("search for failures with: " + jvm.command("heddleFuzz --time 5m"))
  }

  /** Returns true if this project depends on another one, and runs the same main class. */
  private def wraps(other: ServiceModule): Boolean =
    mains == other.mains && other.classpath.headOption.exists(classpath.drop(1).contains)

  private def init(entries: Seq[File], more: Seq[String]): Unit =
    HeddleJvm.requireSuccess(jvm.runCommand(
      Seq("init", mains.head, "--module", jvm.path("").toString) ++ options.map("--jvm-option=" + _) ++ more, entries))
}

private object ServiceModule {

  /** Returns the project with the wanted main class, or with the only one. */
  def choose(all: Seq[ServiceModule], wanted: Seq[String]): ServiceModule = {
    val candidates = all.flatMap(module => module.mains.map(main => module.copy(mains = Seq(main))))
    val services = candidates.filterNot(part => candidates.exists(_.wraps(part)))
    services.filter(service => wanted.forall(name => ("." + service.mains.head).endsWith("." + name))) match {
      case Seq(only) => only
      case Seq() if all.size == 1 && wanted.nonEmpty => all.head.copy(mains = wanted)
      case Seq() => HeddleJvm.fail("cannot find the main class; specify it with its project and package, as in" +
        " sbt 'server/heddleInit shop.Main', or check a library with heddleTest")
      case several => HeddleJvm.fail(several.map(one => one.jvm.command("heddleInit " + one.mains.head))
        .mkString("found several main classes; run one of these:\n  ", "\n  ", ""))
    }
  }
}
