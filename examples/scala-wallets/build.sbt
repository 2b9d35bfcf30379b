scalaVersion := "2.13.18"
crossScalaVersions := Seq("2.13.18", "3.3.7")

libraryDependencies ++= Seq(
  "org.apache.pekko" %% "pekko-stream" % "1.1.5",
  "org.apache.pekko" %% "pekko-http" % "1.1.0",
  "org.postgresql" % "postgresql" % "42.7.7"
)
