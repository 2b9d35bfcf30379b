scalaVersion := "2.13.16"
libraryDependencies ++= Seq(
  "dev.heddle" % "heddle-akka" % "0.1.0-SNAPSHOT" % Test,
  "com.typesafe.akka" %% "akka-actor" % "2.6.21" % Test,
  "org.junit.jupiter" % "junit-jupiter" % "5.10.2" % Test,
  "org.scalameta" %% "munit" % "1.1.1" % Test)
