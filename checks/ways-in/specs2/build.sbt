scalaVersion := "2.13.18"

libraryDependencies ++= Seq(
  "org.apache.pekko" %% "pekko-actor" % "1.1.5",
  "org.specs2" %% "specs2-junit" % "4.20.9" % Test,
  "org.scalatest" %% "scalatest" % "3.2.19" % Test)
