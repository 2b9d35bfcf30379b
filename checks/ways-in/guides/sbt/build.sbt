ThisBuild / scalaVersion := "2.13.17"

// This replaces whatever a plugin has added.
libraryDependencies := Seq(
  scalaOrganization.value % "scala-library" % scalaVersion.value,
  "com.typesafe.akka" %% "akka-actor" % "2.6.21",
  "org.scalameta" %% "munit" % "1.1.1" % Test)
Test / fork := true
Test / javaOptions += "-Dshop=open"
Test / testOptions += Tests.Argument(TestFrameworks.MUnit, "-n", "--exclude-tags=Slow")

// This project has Scala 3 and ScalaTest, does not fork, and has scenarios.
lazy val tagged = project.settings(
  scalaVersion := "3.3.6",
  libraryDependencies += "org.scalatest" %% "scalatest-funsuite" % "3.2.19" % Test,
  Test / testOptions ++= Seq(Tests.Argument("-l", "Docker", "-F", "4"), Tests.Filter(!_.startsWith("Manual"))))

// A project without tests does not fail a build in which other tests run. This one only packages the service.
lazy val empty = project.dependsOn(tagged).settings(scalaVersion := "3.3.6", Compile / mainClass := Some("notes"))
lazy val root = project.in(file(".")).aggregate(empty, tagged)
