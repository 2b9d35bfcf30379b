scalaVersion := "2.13.16"
libraryDependencies += "com.typesafe.akka" %% "akka-actor" % "2.6.21"
libraryDependencies += "org.scalameta" %% "munit" % "1.1.1" % Test
Test / fork := true
Test / javaOptions += "-Dshop=open"
