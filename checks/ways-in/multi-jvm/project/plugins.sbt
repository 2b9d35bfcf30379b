addSbtPlugin("com.github.sbt" % "sbt-multi-jvm" % "0.6.0")
