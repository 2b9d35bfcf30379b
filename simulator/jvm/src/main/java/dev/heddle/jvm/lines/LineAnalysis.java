package dev.heddle.jvm.lines;

import dev.heddle.harness.invariant.coverage.SourceFile;
import dev.heddle.harness.invariant.coverage.SourceFile.Block;
import dev.heddle.harness.invariant.coverage.SourceFile.Reach;
import dev.heddle.harness.invariant.coverage.SourceFile.Role;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jacoco.core.analysis.Analyzer;
import org.jacoco.core.analysis.CoverageBuilder;
import org.jacoco.core.analysis.IClassCoverage;
import org.jacoco.core.analysis.ICounter;
import org.jacoco.core.analysis.ILine;
import org.jacoco.core.analysis.ISourceNode;
import org.jacoco.core.data.ExecutionData;
import org.jacoco.core.data.ExecutionDataStore;
import org.jacoco.core.data.ExecutionDataWriter;
import org.jacoco.core.internal.data.CRC64;
import org.jacoco.core.internal.instr.InstrSupport;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.Handle;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.InvokeDynamicInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** The analysis that turns the flags of {@link BranchProbes} into source file coverage. */
public final class LineAnalysis {

    /** The names and return types of methods that handle messages or requests. */
    private static final Pattern HANDLER_NAME = Pattern.compile("(on|handle|receive)([A-Z].*)?|applyOrElse");
    private static final Pattern HANDLER_RESULT =
            Pattern.compile("\\(.+\\)L.*/(Behavior|\\w*Effect|Route|FSM\\$State);");

    private static final int LARGE_BYTES = 10_000;

    private final ExecutionDataStore data = new ExecutionDataStore();
    private final SortedMap<String, byte[]> classes = new TreeMap<>();

    /**
     * Adds a class.
     *
     * @param name the internal name
     * @param flags null if the class has not run
     */
    public void add(String name, byte[] original, boolean[] flags) {
        if (flags == null && lacksProbes(original)) {
            // The class has no probes, so nothing is known about its lines.
            return;
        }
        classes.put(name, original);
        if (flags != null) {
            data.put(new ExecutionData(CRC64.classId(original), name, flags));
        }
    }

    /** Returns true for a class that is too large to get probes. */
    public static boolean lacksProbes(byte[] original) {
        return original.length > LARGE_BYTES && BranchProbes.addTo(original) == original;
    }

    /** Returns the contents of an {@code .exec} file. */
    public byte[] executionData() throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        data.getContents().stream().sorted(Comparator.comparing(ExecutionData::getName))
                .forEach(new ExecutionDataWriter(bytes)::visitClassExecution);
        return bytes.toByteArray();
    }

    /**
     * Returns the coverage of each source file, sorted by path.
     *
     * @param texts returns the lines of a file, given the name of one of its classes and its own path
     */
    public List<SourceFile> sources(BiFunction<String, String, List<String>> texts) {
        CoverageBuilder coverage = new CoverageBuilder();
        Analyzer analyzer = new Analyzer(data, coverage);
        classes.forEach((name, bytes) -> {
            try {
                analyzer.analyzeClass(bytes, name);
            } catch (IOException unfit) {
                // A class that cannot be analyzed has no probes either, so nothing is known about its lines.
            }
        });
        Map<String, List<IClassCoverage>> byFile = coverage.getClasses().stream()
                .sorted(Comparator.comparing(IClassCoverage::getName))
                .collect(Collectors.groupingBy(type -> path(type.getPackageName(), type.getSourceFileName())));
        return coverage.getSourceFiles().stream().filter(file -> file.getFirstLine() > 0).map(file -> {
            String path = path(file.getPackageName(), file.getName());
            List<IClassCoverage> types = byFile.get(path);
            return new SourceFile(path, texts.apply(types.get(0).getName(), path), lines(file),
                    types.stream().flatMap(this::unreached).sorted(Comparator.comparingInt(Block::firstLine)).toList());
        }).sorted(Comparator.comparing(SourceFile::path)).toList();
    }

    private static String path(String directory, String file) {
        return (directory.isEmpty() ? "" : directory + "/") + file;
    }

    private static SortedMap<Integer, Reach> lines(ISourceNode node) {
        SortedMap<Integer, Reach> lines = new TreeMap<>();
        for (int line = node.getFirstLine(); line <= node.getLastLine(); line++) {
            switch (node.getLine(line).getStatus()) {
                case ICounter.NOT_COVERED -> lines.put(line, Reach.NONE);
                case ICounter.PARTLY_COVERED -> lines.put(line, Reach.SOME);
                case ICounter.FULLY_COVERED -> lines.put(line, Reach.ALL);
                default -> {}
            }
        }
        return lines;
    }

    private Stream<Block> unreached(IClassCoverage coverage) {
        ClassNode type = new ClassNode();
        InstrSupport.classReaderFor(classes.get(coverage.getName())).accept(type, ClassReader.SKIP_FRAMES);
        Set<String> registered = registeredHandlers(type);
        return type.methods.stream().flatMap(code -> coverage.getMethods().stream()
                .filter(method -> method.getName().equals(code.name) && method.getDesc().equals(code.desc))
                .flatMap(method -> unreached(type, code, method, registered.contains(code.name)).stream()));
    }

    /** Returns the line ranges in a method that never ran. */
    private static List<Block> unreached(
            ClassNode type, MethodNode method, ISourceNode coverage, boolean registered) {
        SortedMap<Integer, Reach> lines = lines(coverage);
        boolean handles = registered || HANDLER_NAME.matcher(method.name).matches()
                || HANDLER_RESULT.matcher(method.desc).matches();
        boolean entered = lines.values().stream().anyMatch(reach -> reach != Reach.NONE);
        Set<Integer> catches = method.tryCatchBlocks.stream().filter(block -> block.type != null && entered)
                .map(block -> lineOf(block.handler.getNext())).collect(Collectors.toSet());
        Set<Integer> cases = Stream.of(method.instructions.toArray())
                .filter(instruction -> instruction.getOpcode() == Opcodes.INSTANCEOF
                        || (instruction instanceof MethodInsnNode call && call.name.equals("equals")
                                && method.name.equals("applyOrElse")))
                .map(LineAnalysis::lineOf)
                .collect(Collectors.toSet());
        List<Block> blocks = new ArrayList<>();
        int previous = 0;
        for (int line : lines.keySet()) {
            boolean isCase = method.name.equals("applyOrElse") && cases.contains(line);
            boolean begins = catches.contains(line) || (isCase && entered);
            if (lines.get(line) == Reach.NONE && lines.get(previous) == Reach.NONE && !begins) {
                Block open = blocks.remove(blocks.size() - 1);
                blocks.add(new Block(open.role(), open.method(), open.firstLine(), line));
            } else if (lines.get(line) == Reach.NONE) {
                boolean beginsHandler = handles && (!entered || isCase || cases.contains(previous));
                Role role = Role.OTHER;
                if (catches.contains(line)) {
                    role = Role.CATCH;
                } else if (beginsHandler) {
                    role = Role.HANDLER;
                }
                blocks.add(new Block(role, words(type, method), line, line));
            }
            if (isCase && neverMatched(coverage.getLine(line))) {
                blocks.add(new Block(Role.HANDLER, words(type, method), line, line));
            }
            previous = line;
        }
        return blocks;
    }

    /** Returns true for a one-line Scala case clause whose pattern was tested but never matched. */
    private static boolean neverMatched(ILine line) {
        return line.getBranchCounter().getCoveredCount() == 1
                && line.getInstructionCounter().getMissedCount() > line.getInstructionCounter().getCoveredCount();
    }

    /** Returns the names of the lambdas and methods that a class passes to a builder, as in {@code match(…)}. */
    private static Set<String> registeredHandlers(ClassNode type) {
        Set<String> names = new HashSet<>();
        for (MethodNode method : type.methods) {
            String last = null;
            for (AbstractInsnNode instruction : method.instructions) {
                if (instruction instanceof InvokeDynamicInsnNode site && site.bsmArgs.length > 1
                        && site.bsmArgs[1] instanceof Handle target) {
                    last = target.getName();
                } else if (instruction instanceof MethodInsnNode call && call.owner.contains("Builder")
                        && call.name.matches("match.*|on[A-Z].*")) {
                    names.add(last);
                }
            }
        }
        return names;
    }

    private static int lineOf(AbstractInsnNode instruction) {
        return Stream.iterate(instruction, Objects::nonNull, AbstractInsnNode::getPrevious)
                .filter(LineNumberNode.class::isInstance).findFirst().map(node -> ((LineNumberNode) node).line)
                .orElse(0);
    }

    private static String words(ClassNode type, MethodNode method) {
        String owner = type.name.replaceAll(".*/|\\$(\\$.*)?$", "").replace('$', '.');
        String name = method.name.replaceFirst("^(?:lambda|\\$anonfun)\\$(\\w+)\\$.*", "$1, lambda");
        return owner + "." + name + Stream.of(Type.getArgumentTypes(method.desc))
                .map(parameter -> parameter.getClassName().replaceAll(".*[.$](?=.)", ""))
                .collect(Collectors.joining(", ", "(", ")"));
    }
}
