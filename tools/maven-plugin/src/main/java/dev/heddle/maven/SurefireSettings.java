package dev.heddle.maven;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.maven.artifact.Artifact;
import org.apache.maven.model.Plugin;
import org.apache.maven.plugin.MojoExecutionException;
import org.apache.maven.project.MavenProject;
import org.codehaus.plexus.util.xml.Xpp3Dom;

/** The parts of Surefire's configuration that decide which tests run, and in which JVM. */
record SurefireSettings(MavenProject project, Xpp3Dom configuration) {
    /** Surefire's default classes, and those that ScalaTest and MUnit usually have. */
    private static final List<String> INCLUDES = List.of("Test*", "*Test", "*Tests", "*TestCase", "*Spec", "*Suite");

    /** A flag of the JVM, which may have spaces within quotes. */
    private static final Pattern FLAG = Pattern.compile("(\"[^\"]*\"|\\S)+");

    static SurefireSettings of(MavenProject project) {
        Plugin surefire = project.getPlugin("org.apache.maven.plugins:maven-surefire-plugin");
        return new SurefireSettings(project, surefire != null && surefire.getConfiguration() instanceof Xpp3Dom given
                ? given
                : new Xpp3Dom("configuration"));
    }

    /** Returns the patterns of the classes to run. */
    List<String> includes() throws MojoExecutionException {
        return values("includes").isEmpty() ? INCLUDES : patterns("includes");
    }

    /** Returns the patterns of the classes to leave out. */
    List<String> excludes() throws MojoExecutionException {
        return patterns("excludes");
    }

    /** Turns patterns of files into those of classes. Each has a wildcard, so that it may match nothing. */
    private List<String> patterns(String element) throws MojoExecutionException {
        List<String> files = values(element).stream().flatMap(list -> Stream.of(list.split("\\s*,\\s*"))).toList();
        if (files.stream().anyMatch(file -> file.startsWith("%regex") || file.startsWith("!"))) {
            throw new MojoExecutionException("Heddle cannot follow Surefire's " + element + " " + files
                    + "; name the tests with -Dtest");
        }
        return files.stream()
                .map(file -> file.replaceFirst("\\.(java|scala|class|\\*)$", "").replaceFirst("^\\*\\*/", "")
                        .replace("**/", "*").replace("**", "*").replace('/', '.'))
                .map(pattern -> pattern.contains("*") ? pattern : "*." + pattern).toList();
    }

    /** Returns the folder of the compiled tests if it exists, and the jars of {@code dependenciesToScan}. */
    List<String> scanned() {
        Stream<String> jars = project.getArtifacts().stream()
                .filter(artifact -> values("dependenciesToScan").stream().anyMatch(id -> names(id, artifact)))
                .map(artifact -> artifact.getFile().getPath());
        return Stream.concat(Stream.of(project.getBuild().getTestOutputDirectory()), jars)
                .filter(entry -> Files.exists(Path.of(entry))).toList();
    }

    /** @param id a group and an artifact, which may be followed by a type and a classifier */
    private static boolean names(String id, Artifact artifact) {
        return (String.join(":", artifact.getGroupId(), artifact.getArtifactId(), artifact.getType(),
                Objects.toString(artifact.getClassifier(), "")) + ":").startsWith(id + ":");
    }

    /** Returns the system properties and the flags of the tests' JVM, without agents such as that of JaCoCo. */
    List<String> flags() {
        Xpp3Dom given = configuration.getChild("argLine");
        String argLine = given == null ? project.getProperties().getProperty("argLine") : given.getValue();
        Stream<String> arguments = FLAG.matcher(Objects.toString(argLine, "")).results()
                .map(flag -> flag.group().replace("\"", ""))
                .filter(flag -> !flag.startsWith("-javaagent") && !flag.contains("{"));
        Stream<String> properties = children("systemPropertyVariables")
                .map(property -> "-D" + property.getName() + "=" + Objects.toString(property.getValue(), ""));
        Xpp3Dom assertions = configuration.getChild("enableAssertions");
        boolean disabled = assertions != null && "false".equals(assertions.getValue());
        return Stream.concat(Stream.concat(arguments, properties), Stream.ofNullable(disabled ? "-da" : null)).toList();
    }

    private List<String> values(String element) {
        return children(element).map(Xpp3Dom::getValue).filter(Objects::nonNull).toList();
    }

    private Stream<Xpp3Dom> children(String element) {
        return Stream.ofNullable(configuration.getChild(element)).flatMap(parent -> Stream.of(parent.getChildren()));
    }
}
