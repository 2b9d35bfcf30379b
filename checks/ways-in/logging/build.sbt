scalaVersion := "2.13.18"
libraryDependencies ++= Seq(
  "com.typesafe.akka" %% "akka-actor-testkit-typed" % "2.6.21" % Test,
  "ch.qos.logback" % "logback-classic" % "1.2.11" % Test,
  "org.scalatest" %% "scalatest" % "3.2.19" % Test)
