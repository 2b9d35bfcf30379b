package defects;

import static defects.LoopbackCluster.CONTROL;
import static defects.LoopbackCluster.await;
import static defects.LoopbackCluster.note;

import java.io.IOException;
import java.nio.file.Path;
import java.util.stream.IntStream;

/** Two of five nodes crash, ten seconds apart, and the other three shut down. Control: both crash simultaneously. */
public final class CrashesEndCluster {
    private CrashesEndCluster() {}

    public static void main(String[] arguments) throws Exception {
        LoopbackCluster cluster = new LoopbackCluster("", system -> {});
        if (arguments.length == 0) {
            LoopbackCluster.report("a healthy majority has shut down", () -> run(cluster));
        } else {
            // Run one of the nodes that will crash. It also exits when the parent JVM exits and its standard input
            // closes.
            try {
                cluster.start(Integer.parseInt(arguments[0]), 1);
                System.in.read();
            } finally {
                Runtime.getRuntime().halt(0);
            }
        }
    }

    private static boolean run(LoopbackCluster cluster) throws Exception {
        Process first = inOwnJvm(1);
        Process second = inOwnJvm(2);
        for (int node = 3; node <= 5; node++) {
            cluster.start(node, 1);
        }
        await(() -> IntStream.rangeClosed(3, 5).allMatch(node -> cluster.membersUp(node) == 5));
        Thread.sleep(15_000);

        note("n1 crashes");
        first.destroyForcibly();
        Thread.sleep(CONTROL ? 0 : 10_000);
        note("n2 crashes");
        second.destroyForcibly();
        Thread.sleep(60_000);
        return IntStream.rangeClosed(3, 5).allMatch(cluster::hasEnded);
    }

    private static Process inOwnJvm(int node) throws IOException {
        return new ProcessBuilder(Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp", System.getProperty("java.class.path"), CrashesEndCluster.class.getName(), String.valueOf(node))
                .redirectErrorStream(true).redirectOutput(ProcessBuilder.Redirect.DISCARD).start();
    }
}
