package dev.heddle.sbtplugin

import sbt._

/** The scenarios of a project, which are compiled into the directories `products`. */
private final case class ScenarioModule(jvm: HeddleJvm, products: Seq[File], application: Seq[File]) {
  def classpath: Seq[File] = products ++ application ++ jvm.jars.filter(HeddleJvm.linksToApplication)

  /** Returns the names of the top-level classes and objects. */
  def classes: Seq[String] = products.flatMap(Path.selectSubpaths(_, "*.class" -- "*$*"))
    .map { case (_, path) => path.stripSuffix(".class").replace('/', '.') }.sorted

  /** Returns true if a schedule belongs to one of the scenarios. */
  def owns(schedule: File): Boolean =
    IO.readLines(schedule).find(_.startsWith("target:"))
      .exists(line => classes.contains(line.stripPrefix("target:").trim.takeWhile(_ != '#')))

  def run(arguments: Seq[String]): Int = jvm.run(arguments, classpath, "heddleReplay")
}

private object ScenarioModule {

  /** Searches each scenario that the leading arguments name as `CLASS` or `CLASS#METHOD`. */
  def fuzz(modules: Seq[ScenarioModule], arguments: Seq[String]): Unit = {
    val (names, options) = arguments.span(!_.startsWith("-"))
    val searches = (if (names.isEmpty) Seq("*Scenario") else names).flatMap { name =>
      val (pattern, method) = name.span(_ != '#')
      val found = for (module <- modules; one <- module.classes if GlobFilter("*." + pattern).accept("." + one))
        yield (module, one + method)
      if (found.isEmpty) HeddleJvm.fail(s"no class in src/heddle matches '$pattern'; heddleInit writes a scenario")
      found
    }
    HeddleJvm.requirePass(searches.map { case (module, scenario) =>
      module.run(Seq("fuzz", scenario) ++ module.jvm.places("target/heddle", options) ++ options)
    })
  }

  /** Replays the schedules that the leading arguments name, or else the scenarios' regression schedules. */
  def replay(modules: Seq[ScenarioModule], arguments: Seq[String]): Unit = {
    val (names, options) = arguments.span(!_.startsWith("-"))
    val named = names.map(file)
    named.find(!_.isFile).foreach(missing => HeddleJvm.fail(s"cannot read $missing: no such file"))
    named.find(schedule => !modules.exists(_.owns(schedule))).foreach { foreign =>
      HeddleJvm.fail(s"$foreign belongs to no scenario in src/heddle; for a test, use heddleTest --schedule FILE")
    }
    val exits = for {
      module <- modules
      kept = (file(module.jvm.path(HeddleJvm.Regressions)) ** "*.schedule").get.sorted
      own = (if (named.isEmpty) kept else named).filter(module.owns) if own.nonEmpty
    } yield module.run(Seq("replay", "--as-test") ++ own.map(_.getPath) ++ options)
    if (exits.isEmpty) HeddleJvm.fail(s"${HeddleJvm.Regressions} has no schedule of a scenario; specify a file")
    HeddleJvm.requirePass(exits)
  }
}
