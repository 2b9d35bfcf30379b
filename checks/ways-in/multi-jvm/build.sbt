// The newest version whose multi-node testkit is known to resolve.
val PekkoVersion = "1.4.0"

lazy val root = (project in file(".")).enablePlugins(MultiJvmPlugin).configs(MultiJvm).settings(
  scalaVersion := "2.13.18",
  libraryDependencies ++= Seq(
    "org.apache.pekko" %% "pekko-remote" % PekkoVersion,
    "org.apache.pekko" %% "pekko-multi-node-testkit" % PekkoVersion % Test,
    "org.scalatest" %% "scalatest" % "3.2.19" % Test),
  MultiJvm / jvmOptions := Seq("-Xmx128m", "-Dshop.currency=CHF"))
