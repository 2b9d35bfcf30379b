package dev.heddle.extensions.init;

import dev.heddle.harness.support.file.ProjectDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A top-level class or object whose source seems to have a main method. {@link MainChoice} checks the compiled class.
 *
 * @param module the directory that contains its {@code src}, relative to the project
 * @param packageName empty for the unnamed package
 */
public record MainClass(Path module, String packageName, String simpleName) {
    private static final String PLAY = "play.core.server.ProdServerStart";
    private static final String QUARKUS = "io.quarkus.bootstrap.runner.QuarkusEntryPoint";
    /** Matches the plugin that packages a Quarkus service, in a Maven or Gradle build. */
    private static final Pattern QUARKUS_PLUGIN =
            Pattern.compile("quarkus-maven-plugin|\\bid\\W+io\\.quarkus['\"]|plugins\\.quarkus\\)");
    /** Matches the setting for a named router, or for a loader that builds the router. */
    private static final Pattern PLAY_ROUTER = Pattern.compile(
            "(?m)^\\h*((play\\.)?(http\\.)?router\\h*[=:]\\h*\"?[\\w.]+\\.Routes"
                    + "|(play\\.)?application\\.loader\\h*[=:])");
    private static final Pattern NOT_A_MODULE = Pattern.compile("\\..*|src|target|build|buildSrc|node_modules");
    private static final Pattern COMMENT_OR_LITERAL = Pattern.compile(
            "(?s)//[^\n]*|/\\*.*?\\*/|\"\"\".*?\"\"\"|\"(?:[^\"\\\\\n]++|\\\\.)*+\"|'\\\\?.'");
    private static final Pattern TOKEN = Pattern.compile("""
              (?<open>\\{) | (?<close>})
            | ^package \\s+ (?!object\\s) (?<package>[\\w.]+)
            | (?<![\\w.]) (?:class|interface|enum|record|trait) \\s+ (?<type>\\w+)
            | ^(?:[^\\s{}]+\\h+)* object \\s+ (?<object>\\w+)
            | ^@main \\s+ def \\s+ (?<function>\\w+)
            | \\b(?<javaMain>void) \\s+ main \\s* \\( (?= \\s* \\) | [^,)]* \\bString\\b [^,)]* [.\\[] )
            | \\b(?<scalaMain>def) \\s+ main \\s* \\( \\s* \\w+ \\s* : \\s* Array
            | \\b(?:extends|with) \\s+ (?<app>App|IOApp|ZIOAppDefault) \\b
            """, Pattern.COMMENTS | Pattern.MULTILINE | Pattern.UNICODE_CHARACTER_CLASS);

    /** Returns the class with a fully qualified name. */
    public static MainClass named(Path module, String name) {
        int dot = name.lastIndexOf('.');
        return new MainClass(module, name.substring(0, Math.max(0, dot)), name.substring(dot + 1));
    }

    boolean matches(String wanted) {
        return ("." + name()).endsWith("." + wanted) || module.equals(Path.of(wanted));
    }

    /** Returns the error message for a module that lacks this class. */
    String notFound() {
        return "cannot find the class " + name() + "; specify the main class";
    }

    /** Returns a phrase for this class. */
    public String description() {
        if (isQuarkus()) {
            return "a Quarkus application";
        }
        return isPlay() ? "a Play application" : "the main class " + name();
    }

    boolean isPlay() {
        return name().equals(PLAY);
    }

    boolean isQuarkus() {
        return name().equals(QUARKUS);
    }

    /** Returns true for a framework's class, in whose package no scenario belongs. */
    boolean isOfFramework() {
        return isPlay() || isQuarkus();
    }

    String name() {
        return packageName.isEmpty() ? simpleName : packageName + "." + simpleName;
    }

    /** Returns the main classes in a module and its submodules, sorted by path. */
    static List<MainClass> find(Path project, Path module) throws IOException {
        List<MainClass> found = new ArrayList<>();
        ProjectDirectory boundary = new ProjectDirectory(project);
        if (hasPlayRoutes(project.resolve(module), boundary)) {
            found.add(named(module, PLAY));
        }
        if (isQuarkusModule(project, module)) {
            // The launcher calls the service's own main method, if there is one.
            found.add(named(module, QUARKUS));
        } else {
            found.addAll(inSources(project, module));
        }
        try (Stream<Path> children = Files.list(project.resolve(module))) {
            for (Path child : children.filter(MainClass::mayBeModule).sorted().toList()) {
                found.addAll(find(project, module.resolve(child.getFileName())));
            }
        }
        return found;
    }

    private static List<MainClass> inSources(Path project, Path module) throws IOException {
        List<MainClass> found = new ArrayList<>();
        Path sources = project.resolve(module).resolve("src/main");
        try (Stream<Path> files = Files.isDirectory(sources) ? Files.walk(sources) : Stream.empty()) {
            for (Path file : files.filter(MainClass::isSource).sorted().toList()) {
                found.addAll(parse(module, file, new ProjectDirectory(project).read(file)));
            }
        }
        return found;
    }

    /** Returns true if a module has sources, and its build packages them with Quarkus. */
    static boolean isQuarkusModule(Path project, Path module) throws IOException {
        Path directory = project.resolve(module);
        if (!Files.isDirectory(directory.resolve("src/main"))) {
            return false;
        }
        for (String build : List.of("pom.xml", "build.gradle", "build.gradle.kts")) {
            if (QUARKUS_PLUGIN.matcher(new ProjectDirectory(project).read(directory.resolve(build))).find()) {
                return true;
            }
        }
        return false;
    }

    /** Returns true if a module has Play's default router, or names another one. */
    private static boolean hasPlayRoutes(Path module, ProjectDirectory boundary) throws IOException {
        for (Path directory : List.of(module.resolve("conf"), module.resolve("src/main/resources"))) {
            if (boundary.hasFile(directory.resolve("routes"))) {
                return true;
            }
            try (Stream<Path> files = Files.isDirectory(directory) ? Files.list(directory) : Stream.empty()) {
                for (Path file : files.filter(path -> path.toString().endsWith(".conf")).toList()) {
                    if (PLAY_ROUTER.matcher(boundary.read(file)).find()) {
                        return true;
                    }
                }
            }
        }
        return false;
    }

    private static boolean isSource(Path path) {
        return path.toString().matches(".*\\.(java|scala)") && Files.isRegularFile(path);
    }

    private static boolean mayBeModule(Path path) {
        return Files.isDirectory(path, LinkOption.NOFOLLOW_LINKS) && Files.isReadable(path)
                && !NOT_A_MODULE.matcher(path.getFileName().toString()).matches();
    }

    /** Returns the main classes in a Java or Scala source file. */
    static List<MainClass> parse(Path module, Path file, String source) {
        List<String> packages = new ArrayList<>();
        List<String> names = new ArrayList<>();
        String type = null;
        String object = null;
        int depth = 0;
        String code = COMMENT_OR_LITERAL.matcher(source).replaceAll("");
        for (Matcher token = TOKEN.matcher(code); token.find();) {
            if (token.group("open") != null) {
                depth++;
            } else if (token.group("close") != null) {
                depth--;
            } else if (token.group("package") != null) {
                packages.add(token.group("package"));
            } else if (depth == 0 && token.group("type") != null) {
                type = token.group("type");
                // In Scala 3, an object needs no braces, and the indented types are its members.
                if (!isIndented(code, token.start())) {
                    object = null;
                }
            } else if (depth == 0 && token.group("object") != null) {
                object = token.group("object");
            } else if (token.group("function") != null) {
                names.add(token.group("function"));
            } else if (depth == 0 && token.group("javaMain") != null) {
                // A compact source file declares one class, which is named after the file and contains all others.
                return List.of(named(module, file.getFileName().toString().replaceFirst("\\.java$", "")));
            } else if (depth == 1 && token.group("javaMain") != null) {
                names.add(type);
            } else if (depth <= 1 && token.group("scalaMain") != null) {
                names.add(object);
            } else if (depth == 0 && token.group("app") != null) {
                names.add(object);
            }
        }
        return names.stream().filter(name -> name != null).distinct()
                .map(name -> new MainClass(module, String.join(".", packages), name)).toList();
    }

    private static boolean isIndented(String code, int index) {
        return Character.isWhitespace(code.charAt(code.lastIndexOf('\n', index) + 1));
    }
}
