scalaVersion := "2.13.16"
// This replaces whatever a plugin has added.
libraryDependencies := Seq(
  scalaOrganization.value % "scala-library" % scalaVersion.value,
  "com.typesafe.akka" %% "akka-actor" % "2.6.21",
  "org.scalameta" %% "munit" % "1.1.1" % Test)
Test / fork := true
Test / javaOptions += "-Dshop=open"

// A project without tests does not fail a build in which other tests run.
lazy val empty = project
lazy val root = project.in(file(".")).aggregate(empty)
