package dev.heddle.edits;

import dev.heddle.edits.SurvivalTable.EditedReplay;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** The command that edits the programs, replays their schedules, and prints the table. */
@Command(name = "checks/edits/run", description = "Counts the schedules that survive harmless edits of their programs.")
public final class SurvivalCheck implements Callable<Integer> {
    @Option(names = "--help", usageHelp = true, description = "Show this help.")
    boolean help;

    @Option(names = "--root", hidden = true, required = true)
    Path root;

    @Option(names = "--jar", description = "The heddle.jar to measure. Default: that of this checkout.")
    Path jar;

    @Option(names = "--work", description = "The directory for edits and replays. Default: checks/edits/target/work.")
    Path work;

    @Option(names = "--programs", split = ",", description = "Only these programs or groups of programs.txt.")
    List<String> names = new ArrayList<>();

    @Option(names = "--edits", split = ",", description = "Only these edits: ${COMPLETION-CANDIDATES}.")
    List<HarmlessEdit> edits = List.of(HarmlessEdit.values());

    @Option(names = "--reuse", description = "Do not edit and compile again what an earlier run has compiled.")
    boolean reuse;

    @Option(names = "--parallel", description = "The number of JVMs at a time. Default: 1.")
    int parallel = 1;

    private SurvivalCheck() {}

    public static void main(String[] arguments) {
        System.exit(new CommandLine(new SurvivalCheck()).execute(arguments));
    }

    @Override
    public Integer call() throws IOException, InterruptedException, ExecutionException {
        root = root.toRealPath();
        jar = (jar == null ? root.resolve("tools/cli/target/heddle.jar") : jar).toRealPath();
        work = (work == null ? root.resolve("checks/edits/target/work") : work).toAbsolutePath();
        List<ProgramGroup> groups =
                ProgramGroup.read(root).stream().filter(group -> !selected(group).isEmpty()).toList();
        if (groups.isEmpty()) {
            System.err.println("no program matches " + names + "; see checks/edits/programs.txt");
            return CommandLine.ExitCode.USAGE;
        }
        List<Callable<List<EditedReplay>>> tasks = new ArrayList<>();
        for (HarmlessEdit edit : edits) {
            groups.forEach(group -> tasks.add(() -> measure(group, edit)));
        }
        List<EditedReplay> cells = new ArrayList<>();
        try (ExecutorService pool = Executors.newFixedThreadPool(parallel)) {
            for (Future<List<EditedReplay>> task : pool.invokeAll(tasks)) {
                cells.addAll(task.get());
            }
        }
        List<String> rows =
                groups.stream().flatMap(group -> selected(group).stream()).map(GuardedProgram::name).toList();
        SurvivalTable table = new SurvivalTable(rows, edits, cells);
        table.lines().forEach(System.out::println);
        System.out.println("The edited sources and the output of the replays are in " + work.resolve("EDIT/GROUP"));
        return table.passes() ? 0 : 1;
    }

    private List<GuardedProgram> selected(ProgramGroup group) {
        return group.programs().stream()
                .filter(program -> names.isEmpty() || names.contains(group.name()) || names.contains(program.name()))
                .toList();
    }

    private List<EditedReplay> measure(ProgramGroup group, HarmlessEdit edit) throws IOException, InterruptedException {
        EditedBuild build = new EditedBuild(root, work.resolve(edit.toString(), group.name()));
        if (!reuse || !build.exists()) {
            build.create(edit, group.sources(), Stream.concat(group.classPath().stream(), Stream.of(jar)).toList());
        }
        List<String> programs = new ArrayList<>();
        for (GuardedProgram program : selected(group)) {
            if (edit == HarmlessEdit.NONE || build.hasChanged(program.sources())) {
                programs.add(program.name());
                Files.writeString(build.directory().resolve(buggy(program.name())), program.buggy());
                Files.writeString(build.directory().resolve(fixed(program.name())), program.fixed());
            }
        }
        if (programs.isEmpty()) {
            return List.of();
        }
        List<Path> classPath = Stream.concat(Stream.of(build.classes()), group.classPath().stream()).toList();
        Map<String, Integer> codes = new ReplayBatch(jar, classPath, build.directory())
                .exitCodes(programs.stream().flatMap(name -> Stream.of(buggy(name), fixed(name))).toList());
        List<EditedReplay> cells = programs.stream()
                .map(name -> new EditedReplay(name, edit, codes.get(buggy(name)), codes.get(fixed(name)))).toList();
        System.err.println(edit + ", " + group.name() + ": " + cells);
        return cells;
    }

    private static String buggy(String program) {
        return program + ".bug.schedule";
    }

    private static String fixed(String program) {
        return program + ".fix.schedule";
    }
}
