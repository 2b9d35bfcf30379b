package dev.heddle.sbtplugin

import dev.heddle.system.suite.MultiJvmSpec
import sbt.Keys._
import sbt._

/** The tests in the `MultiJvm` configuration of sbt-multi-jvm. Its keys are found by name, as it may be absent. */
private object MultiJvmModule {
  private val MultiJvm = ConfigKey("multi-jvm")
  private val jvmOptions = TaskKey[Seq[String]]("jvm-options")
  private val extraOptions = SettingKey[String => Seq[String]]("extra-options")
  private val scalatestOptions = SettingKey[Seq[String]]("scalatest-options")

  /** Returns the project's specs, or nothing if it lacks the configuration. */
  def of(jvm: Def.Initialize[Task[HeddleJvm]]): Def.Initialize[Task[Option[TestModule]]] = Def.task {
    val sources = (MultiJvm / sourceDirectory).?.value
    val tests = (MultiJvm / definedTests).?.value.getOrElse(Nil).filter(_.name.contains("MultiJvm"))
    val frameworks = TestModule.frameworks(tests, (Test / loadedTestFrameworks).value)
    val extra = (MultiJvm / extraOptions).?.value.getOrElse((_: String) => Nil)
    // Memory limits are meant for one node, and Heddle's JVM holds all of them.
    val common = (MultiJvm / jvmOptions).?.value.getOrElse(Nil).filterNot(_.matches("-Xm.*|-Xss.*|-XX:.*"))
    val arguments = (MultiJvm / scalatestOptions).?.value.getOrElse(Nil)
    val own = (MultiJvm / testOptions).?.value.getOrElse(Nil).filterNot(_.isInstanceOf[Tests.Argument])
    val classpath = (MultiJvm / fullClasspath).?.value.getOrElse(Nil).files
    val configured = jvm.value.withOptions(common ++ (HeddlePlugin.autoImport.Heddle / javaOptions).value)
    val options = target.value / "heddle-multi-jvm-options"
    sources.filter(_ => tests.nonEmpty).map { directory =>
      IO.delete(options)
      tests.foreach(test => writeOptions(test.name, directory, extra, options))
      val filters = own :+ Tests.Argument(arguments: _*)
      TestModule(configured, options +: classpath, frameworks, filters, TestModule.MultiJvmOut)
    }
  }

  /** Writes the options of one node class where Heddle looks for them: beside the class file, on the classpath. */
  private def writeOptions(nodeClass: String, sources: File, extra: String => Seq[String], out: File): Unit = {
    val simpleName = nodeClass.split('.').last
    val ofFile = (sources ** s"$simpleName.opts").get.headOption.map(IO.read(_))
    IO.writeLines(out / MultiJvmSpec.optionsResource(nodeClass), ofFile.toSeq ++ extra(simpleName))
  }
}
