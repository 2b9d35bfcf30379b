name := "orders"
scalaVersion := "2.13.18"
crossScalaVersions := Seq("2.13.18", "3.3.7")

// Until Heddle is published, resolve it from the directory that docs/guides/builds.md describes.
resolvers += "Heddle" at "file:///path/to/repository"

libraryDependencies ++= Seq(
  "com.typesafe.akka" %% "akka-actor" % "2.6.21",
  "dev.heddle" % "heddle-akka" % "0.1.0-SNAPSHOT" % Test,
  "org.scalameta" %% "munit" % "1.1.1" % Test
)
