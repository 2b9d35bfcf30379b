scalaVersion := "2.13.18"
libraryDependencies ++= Seq(
  "dev.heddle" % "heddle-akka" % "0.1.0-SNAPSHOT" % Test,
  "com.typesafe.akka" %% "akka-actor" % "2.6.21" % Test,
  "com.github.sbt.junit" % "jupiter-interface" % JupiterKeys.jupiterVersion.value % Test)
