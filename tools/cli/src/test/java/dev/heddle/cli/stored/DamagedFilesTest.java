package dev.heddle.cli.stored;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.cli.CliRun;
import dev.heddle.report.json.JsonMapper;
import dev.heddle.runner.UsageException;
import dev.heddle.runner.process.ExitCode;
import dev.heddle.runner.result.ResultFile;
import dev.heddle.runner.result.RunResult;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Seeded, random damage to results and checkpoints of all versions gets a message, and never an internal error. */
class DamagedFilesTest {
    private static final int ROUNDS = Integer.getInteger("damage.rounds", 1);
    private static final List<Object> OTHER_VALUES = Arrays.asList(
            null, true, -1, 0, 1.5, Long.MAX_VALUE, "", "../other", "\0", List.of(), List.of(1), Map.of());

    private final Random random = new Random(1);

    @TempDir
    private Path directory;

    /** A place in a parsed file, with the means to change it. */
    private record Place(Consumer<Object> replace, Runnable remove) {}

    @SuppressWarnings("unchecked") // The parser returns maps with strings as keys.
    private static void addPlaces(Object value, List<Place> places) {
        if (value instanceof Map<?, ?> any) {
            Map<String, Object> map = (Map<String, Object>) any;
            map.forEach((key, member) -> {
                places.add(new Place(other -> map.put(key, other), () -> map.remove(key)));
                addPlaces(member, places);
            });
        } else if (value instanceof List<?> any && !any.isEmpty()) {
            // The other elements are alike, and would get most of the damage.
            List<Object> list = (List<Object>) any;
            places.add(new Place(other -> list.set(0, other), list::removeFirst));
            addPlaces(list.getFirst(), places);
        }
    }

    /** Returns a file in which one member is missing or has another value. It may still be valid. */
    private String withOtherMember(String text) {
        Map<String, Object> json = JsonMapper.parse(text);
        List<Place> places = new ArrayList<>();
        addPlaces(json, places);
        Place place = pick(places);
        if (random.nextInt(4) == 0) {
            place.remove.run();
        } else {
            place.replace.accept(pick(OTHER_VALUES));
        }
        return JsonMapper.DEFAULT.write(json);
    }

    /** Returns a file that is cut off, or nested too deeply. */
    private String malformed(String text) {
        if (random.nextBoolean()) {
            return text.substring(0, random.nextInt(text.strip().length()));
        }
        int depth = pick(List.of(300, 20_000));
        return text.replaceFirst(",", ",\"deep\":" + "[".repeat(depth) + "]".repeat(depth) + ",");
    }

    private <T> T pick(List<T> choices) {
        return choices.get(random.nextInt(choices.size()));
    }

    private static List<Path> results() throws IOException {
        return StoredFiles.filesIn(StoredFiles.ROOT).stream().filter(file -> file.endsWith("result-1-of-1.json"))
                .toList();
    }

    private Path saveResult(String text) throws IOException {
        return Files.writeString(Files.createDirectories(directory.resolve("in")).resolve("result-1-of-1.json"), text);
    }

    private CliRun merge() {
        return CliRun.distribution(
                "merge", directory.resolve("in").toString(), "--out", directory.resolve("out").toString());
    }

    private static boolean isRefused(Path result) {
        try {
            ResultFile.read(result);
            return false;
        } catch (UsageException e) {
            assertTrue(e.getMessage().startsWith(result.toString()), e::getMessage);
            return true;
        }
    }

    @Test
    void aResultReadsBackWhatIsWritten() throws IOException {
        List<Path> stored = results();
        List<String> texts = new ArrayList<>();
        for (Path file : stored) {
            String text = Files.readString(file);
            texts.add(text);
            IntStream.range(0, 10 * ROUNDS).forEach(i -> texts.add(withOtherMember(text)));
        }
        int readable = 0;
        for (String text : texts) {
            Path file = saveResult(text);
            if (!isRefused(file)) {
                RunResult result = ResultFile.read(file);
                assertEquals(result, ResultFile.read(saveResult(ResultFile.json(result, file.resolveSibling("")))));
                readable++;
            }
        }
        assertTrue(readable > stored.size() && readable < texts.size(), readable + " of " + texts.size());
    }

    @Test
    void aMalformedResultIsRefused() throws IOException {
        for (Path stored : results()) {
            Path file = saveResult(malformed(Files.readString(stored)));

            CliRun merged = merge();

            assertEquals(ExitCode.USAGE, merged.exit(), merged::toString);
            assertTrue(merged.err().contains(file + " is corrupt"), merged::toString);
        }
    }

    @Test
    void aResultWithAnotherMemberIsRefusedOrMerged() throws IOException {
        List<Path> stored = results();
        for (int i = 0; i < 200 * ROUNDS; i++) {
            String damaged = withOtherMember(Files.readString(pick(stored)));
            if (!isRefused(saveResult(damaged))) {
                CliRun merged = merge();

                assertNotEquals(ExitCode.INTERNAL, merged.exit(), () -> merged + damaged);
            }
        }
    }

    @Test
    void theMessageNamesTheDamagedMember() throws IOException {
        String text = Files.readString(StoredFiles.ROOT.resolve("result-12/failed/result-1-of-1.json"));
        Path file = saveResult(text.replace("\"target\":\"pingpong\"", "\"target\":null"));

        assertEquals(file + " is corrupt, or was not written by Heddle (missing or invalid member"
                + " search.setup.subject.target); run this shard again",
                assertThrows(UsageException.class, () -> ResultFile.read(file)).getMessage());
    }

    @Test
    void aHugeResultIsRefused() throws IOException {
        try (RandomAccessFile sparse = new RandomAccessFile(saveResult("").toFile(), "rw")) {
            sparse.setLength((256 << 20) + 1);
        }

        CliRun merged = merge();

        assertEquals(ExitCode.USAGE, merged.exit(), merged::toString);
        assertTrue(merged.err().contains("larger than the limit of 256 MiB"), merged::toString);
    }

    @Test
    void aDamagedCheckpointIsRefusedOrResumed() throws IOException {
        List<Integer> versions = StoredFiles.versionsOf("checkpoint");
        for (int i = 0; i < 40 * ROUNDS; i++) {
            Path run = StoredFiles.copy("checkpoint-" + pick(versions) + "/failed", directory.resolve("run-" + i));
            Path file = pick(StoredFiles.filesIn(run.resolve("checkpoint")));
            boolean isMalformed = i % 4 == 0;
            String damaged = isMalformed ? malformed(Files.readString(file)) : withOtherMember(Files.readString(file));
            Files.writeString(file, damaged);

            CliRun resumed = CliRun.bundled("fuzz", "pingpong", "--bug", "pong-eager", "--keep-going", "--no-minimize",
                    "--executions", "11", "--jobs", "1", "--resume", run.toString());

            assertNotEquals(ExitCode.INTERNAL, resumed.exit(), () -> resumed + damaged);
            if (isMalformed) {
                assertEquals(ExitCode.USAGE, resumed.exit(), resumed::toString);
                assertTrue(resumed.err().contains(file + " is corrupt"), resumed::toString);
            }
        }
    }
}
