apply(plugin = "jacoco")
repositories { mavenCentral() }
dependencies {
    testImplementation("org.junit.jupiter:junit-jupiter:5.10.2")
    testImplementation("org.apache.pekko:pekko-actor_2.13:1.1.5")
    testRuntimeOnly("org.junit.platform:junit-platform-launcher")
}

// This creates all test tasks before the settings below exist.
tasks.withType<Test> { systemProperty("task", name) }

tasks.test {
    useJUnitPlatform { excludeTags("broken") }
    filter { excludeTestsMatching("*.excludedByName") }
    systemProperty("shop", "open")
    environment("SHOP", "open")
    jvmArgs("--add-opens", "java.sql/java.sql=ALL-UNNAMED", "-Duser.language=de")
}
