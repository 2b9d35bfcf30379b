enablePlugins(PlayScala)

scalaVersion := "2.13.18"
libraryDependencies += guice
