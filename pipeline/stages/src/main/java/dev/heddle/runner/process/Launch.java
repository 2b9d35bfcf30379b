package dev.heddle.runner.process;

import dev.heddle.harness.support.secret.Secrets;
import java.io.File;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The command lines that reports show for running this program. */
public final class Launch {
    /** The prefix of progress lines on standard error. */
    public static final String PROGRESS = "progress: ";

    /** The property in which a build plugin passes its replay command, with {@code %s} for the schedule. */
    private static final String REPLAY = "heddle.replay";
    /** The property that holds the directory against which the replay command resolves a relative path. */
    private static final String MODULE = "heddle.module";
    /** Matches the jars of this release and of earlier ones. A user's jar may have a name that begins like them. */
    private static final Pattern HEDDLE_JAR = Pattern.compile("heddle(-(akka|akka-aspects|api|api-akka|api-pekko"
            + "|aspects|cli|common|containers|documents|existing-tests|gradle-plugin|harness|http|init|invariants|jdbc"
            + "|join|junit|jvm|kafka|load|maven-plugin|minimizer|pekko|pekko-aspects|postgres|raft-invariants"
            + "|raft-target|report|requests|resolver|runner|scala|system|trials))?(-[0-9]+\\.[0-9].*)?\\.jar");

    private Launch() {}

    /** Returns a command line for this program, quoted for a shell. */
    public static String commandLine(List<String> arguments) {
        return program() + arguments.stream().map(a -> " " + quoted(Secrets.maskArgument(a)))
                .collect(Collectors.joining());
    }

    /** Like {@link #commandLine(List)}, with options for the JVM. */
    public static String commandLine(List<String> jvmOptions, List<String> arguments) {
        String variable = isJar() ? "JDK_JAVA_OPTIONS=" : "HEDDLE_JAVA_OPTIONS=";
        return (jvmOptions.isEmpty() ? "" : variable + quoted(String.join(" ", jvmOptions)) + " ")
                + commandLine(arguments);
    }

    /** Returns the command that replays a schedule: the build tool's, if one started this JVM. */
    public static String replayCommand(String schedule, List<String> arguments) {
        String ofBuild = System.getProperty(REPLAY);
        if (ofBuild == null) {
            return commandLine(arguments);
        }
        String module = System.getProperty(MODULE);
        boolean inModule = module != null && schedule.startsWith(module + File.separator);
        String path = inModule ? schedule.substring(module.length() + 1) : schedule;
        return ofBuild.replace("%s", quoted(path));
    }

    /** Returns the options that give a JVM a build tool's replay command, with {@code %s} for the schedule. */
    public static List<String> replayOptions(String command, Path module) {
        return List.of("-D" + REPLAY + "=" + command, "-D" + MODULE + "=" + module);
    }

    /** Returns true if a build tool started this JVM and shows its messages. */
    public static boolean isInBuild() {
        return System.getProperty(REPLAY) != null;
    }

    /** Returns the seconds since the process started. */
    public static double secondsSinceStart() {
        return ManagementFactory.getRuntimeMXBean().getUptime() / 1e3;
    }

    /** Returns the jars and directories of this program. */
    public static List<Path> classPath() {
        return Stream.of(FreshJvm.CLASS_PATH.split(File.pathSeparator)).map(Path::of).filter(Files::exists).toList();
    }

    /** Returns true for the name of one of Heddle's own jars, with or without a version. */
    public static boolean isHeddleJar(String name) {
        return HEDDLE_JAR.matcher(name).matches();
    }

    private static String program() {
        return isJar() ? "java -jar " + quoted(FreshJvm.CLASS_PATH)
                : quoted(Objects.requireNonNullElse(FreshJvm.SCRIPT, "./heddle"));
    }

    /** Returns true if the user has started the jar directly, without the script. */
    private static boolean isJar() {
        return FreshJvm.SCRIPT == null && FreshJvm.CLASS_PATH.endsWith(".jar")
                && !FreshJvm.CLASS_PATH.contains(File.pathSeparator);
    }

    /** Quotes a word for a shell, if that is needed. */
    public static String quoted(String word) {
        return word.matches("[A-Za-z0-9_./:=,+@%-]+") ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
