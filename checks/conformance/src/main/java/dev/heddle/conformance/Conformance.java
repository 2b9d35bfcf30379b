package dev.heddle.conformance;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * The command {@code checks/conformance/run}. Exits with 1 if any program fails its check, and with 2 for bad
 * arguments.
 */
public final class Conformance {
    private static final String USAGE = """
            usage: checks/conformance/run real|heddle [WORD] [OPTION...]

              WORD        only the programs whose name contains the word
              --pekko     Pekko in place of Akka
              --in-actor  start each program from an actor, not from a main thread; only programs with one node
              --artery    with 'heddle': run Artery on the simulated TCP; only programs with several nodes
              --runs=N    run each program at least N times
              --record    with 'real': save the counts in checks/conformance/observed""";

    private Conformance() {}

    private record Command(
            boolean real, String word, ActorLibrary library, boolean inActor, boolean artery, int minRuns,
            boolean record) {
        /** Returns the command, or null if the arguments are not valid. */
        static Command parse(String[] arguments) {
            List<String> rest = new ArrayList<>(List.of(arguments));
            String half = rest.isEmpty() ? "" : rest.remove(0);
            ActorLibrary library = rest.remove("--pekko") ? ActorLibrary.PEKKO : ActorLibrary.AKKA;
            boolean inActor = rest.remove("--in-actor");
            boolean artery = half.equals("heddle") && rest.remove("--artery");
            boolean record = half.equals("real") && rest.remove("--record");
            String runs = rest.stream().filter(option -> option.matches("--runs=\\d{1,9}")).findFirst()
                    .orElse("--runs=0");
            rest.remove(runs);
            String word = rest.isEmpty() ? "" : rest.remove(0);
            if (!half.matches("real|heddle") || word.startsWith("-") || !rest.isEmpty()) {
                return null;
            }
            return new Command(
                    half.equals("real"), word, library, inActor, artery, Integer.parseInt(runs.split("=")[1]), record);
        }

        List<ProgramMethod> programs() {
            return library.programs(word).stream().filter(program -> !inActor || program.runsInActor())
                    .filter(program -> !artery || program.declaration().nodes() > 1).toList();
        }
    }

    public static void main(String[] arguments) throws IOException, ReflectiveOperationException {
        Command command = Command.parse(arguments);
        if (command == null || command.programs().isEmpty()) {
            System.err.println(command == null ? USAGE : "no program has '" + command.word() + "' in its name");
            System.exit(2);
        }
        List<Judgement> judgements = command.real() ? onRealRuntime(command) : inHeddle(command);
        System.exit(judgements.stream().allMatch(Judgement::ok) ? 0 : 1);
    }

    private static List<Judgement> onRealRuntime(Command command) throws IOException, ReflectiveOperationException {
        RealRunner runner = new RealRunner(command.library(), command.inActor(), command.minRuns());
        List<Judgement> judgements = judgeAll(command, runner::judge);
        if (command.record()) {
            List<ProgramMethod> all = command.library().programs("");
            RecordedCounts recorded = new RecordedCounts(command.library());
            judgements.stream().filter(Judgement::ok).forEach(each -> recorded.replace(each.program(), each.counts()));
            recorded.save(all);
        }
        return judgements;
    }

    private static List<Judgement> inHeddle(Command command) {
        try (HeddleRunner runner = new HeddleRunner(command.library(), command.minRuns(), command.artery())) {
            List<Judgement> judgements = judgeAll(command, program -> runner.judge(program, command.inActor()));
            judgements.stream().filter(each -> !each.counts().forbiddenBy(each.program()).isEmpty()).findFirst()
                    .ifPresent(first -> System.out.println("explain the first forbidden outcome with\n"
                            + runner.command(first.program(), command.inActor())));
            return judgements;
        }
    }

    /** Checks the programs selected by a command, and prints each result as soon as it is known. */
    private static List<Judgement> judgeAll(Command command, Function<ProgramMethod, Judgement> judge) {
        List<Judgement> judgements = new ArrayList<>();
        long startNanos = System.nanoTime();
        for (ProgramMethod program : command.programs()) {
            Judgement judgement = judge.apply(program);
            System.out.println(judgement);
            judgements.add(judgement);
        }
        System.out.printf("%d of %d correct in %d s%n", judgements.stream().filter(Judgement::ok).count(),
                judgements.size(), (System.nanoTime() - startNanos) / 1_000_000_000);
        return judgements;
    }
}
