package dev.heddle.harness.schedule;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.inject.fault.Faults;
import dev.heddle.harness.support.file.InputTextException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Every parse error names the file, the line and the reason. */
class ScheduleErrorsTest {
    private static final String HEAD = "heddle-schedule 1\ntarget: toy\nnodes: 3\nnetwork: fifo\nseed: 7\n";

    private static void refused(String text, String start) {
        String message =
                assertThrows(ScheduleException.class, () -> ScheduleFormat.parse(text, "a.schedule", Faults.VOCABULARY))
                        .getMessage();
        assertTrue(message.startsWith("a.schedule:" + start), message);
        assertEquals(1, message.lines().count(), message);
    }

    @Test
    void anEmptyFile() {
        refused("", "1: the file is empty");
    }

    @ParameterizedTest
    @CsvSource({"hello", "heddle-schedule", "heddle-schedule one", "Heddle-schedule 1", "heddle-schedule 1 2"})
    void wrongFirstLine(String first) {
        refused(first + "\n\n", "1: not a schedule: the first line must be 'heddle-schedule 1'");
    }

    @Test
    void unsupportedVersion() {
        refused(HEAD.replace("schedule 1", "schedule 3"), "1: 'heddle-schedule 3' was written by another version");
    }

    @Test
    void eventsInSimulatedTime() {
        String head = HEAD.replace("schedule 1", "schedule 2") + "timing: simulated wan\n\n";
        refused(head + "crash n1\n", "8: an event in simulated time needs a timestamp, such as 'at 14.2s crash n1'");
        refused(head + "at 2s crash n1\nat 1.9s recover n1\n",
                "9: this event is earlier than the previous event, which is at 2s");
        refused(head + "at 3ms crash n1\n", "8: invalid time '3ms'; expected seconds, such as 0.003s");
        refused(head + "at 2s crash n1\n", "8: the schedule has no end event");
        refused(head + "at 2s deliver n1 -> n2 x #1\n", "8: unknown event 'deliver'");
        refused(HEAD + "\nat 2s crash n1\n", "7: an event with a timestamp requires the header 'timing: simulated'");
        refused(HEAD + "timing: simulated mars\n\n", "6: timing: invalid latency 'mars'; expected a profile");
        refused(HEAD + "real: clock\n\n", "6: real: unknown replacement 'clock'");
        refused(HEAD + "begins-at: today\n\n", "6: begins-at: invalid date 'today'");
    }

    @Test
    void unterminatedLastLine() {
        refused(HEAD + "\nboot n1\nboot n", "8: the last line has no line break: the file may be truncated");
    }

    @Test
    void anythingAfterTheEnd() {
        refused(HEAD + "\nboot n1\nrecovery-phase 10s\nboot n2\n", "9: nothing can follow 'recovery-phase 10s'");
        refused(HEAD + "\nrecovery-phase 10s\nrecovery-phase 10s\n", "8: nothing can follow 'recovery-phase 10s'");
    }

    @ParameterizedTest
    @CsvSource({"recovery-phase", "recovery-phase 10", "recovery-phase 0s", "recovery-phase s", "recovery-phase 1.5s",
        "recovery-phase 9999999s", "recovery-phase 10s now"})
    void invalidTime(String line) {
        refused(HEAD + "\n" + line + "\n", "7: expected the form 'recovery-phase 10s'");
    }

    @Test
    void anEndWithinTheHeaders() {
        refused(HEAD, "5: unexpected end of file in the headers");
    }

    @Test
    void aHeaderWithoutAColon() {
        refused("heddle-schedule 1\ntarget toy\n\n", "2: expected a header of the form 'key: value'");
        refused("heddle-schedule 1\n: toy\n\n", "2: expected a header of the form 'key: value'");
    }

    @Test
    void anUnknownHeader() {
        refused(HEAD + "colour: red\n\n", "6: unknown header 'colour'; known headers: target, nodes,");
    }

    @Test
    void duplicateHeader() {
        refused(HEAD + "seed: 8\n\n", "6: duplicate header 'seed'; remove one of the two");
    }

    @ParameterizedTest
    @CsvSource({"target", "nodes", "network", "seed"})
    void aMissingHeader(String key) {
        refused(HEAD.replaceAll(key + ": .*\n", "") + "\n", "5: the header '" + key + ": …' is missing");
    }

    @ParameterizedTest
    @CsvSource({"0", "-1", "1001", "three", "3.0", "99999999999999999999", "''"})
    void invalidNodeCount(String nodes) {
        refused(HEAD.replace("nodes: 3", "nodes: " + nodes) + "\n", "3: 'nodes: " + nodes + "' is not a whole number");
    }

    @Test
    void unknownHeaderValue() {
        refused(HEAD.replace("fifo", "tcp") + "\n", "4: 'network: tcp' is not one of fifo, udp");
        refused(HEAD + "target-options: a = 1\n\n", "6: 'target-options: a = 1' is not a list of 'key' or 'key=value'");
        refused(HEAD + "timing: late\n\n", "6: timing: 'late' is not one of asynchronous, simulated");
        refused(HEAD.replace("seed: 7", "seed: x") + "\n", "5: 'seed: x' is not a whole number");
    }

    @Test
    void aBadEscapeInAHeader() {
        refused(HEAD + "violation: a\\x\n\n", "6: a backslash must be followed by");
        refused(HEAD + "bugs: a\\u12\n\n", "6: \\u must be followed by four hexadecimal digits");
    }

    @Test
    void anUnknownEvent() {
        refused(HEAD + "\nboot n1\nexplode n1\n", "8: unknown event 'explode'");
    }

    @Test
    void malformedEvent() {
        refused(HEAD + "\n\ndeliver n1 -> n2 x\n", "8: expected the form 'deliver n1 -> n2 MESSAGE #1'");
        refused(HEAD + "\n# why\ncommand c1 -> n1 \\q\n", "8: a backslash must be followed by");
    }

    @Test
    void aLineOfMoreThanAMebibyte() throws ScheduleException {
        String most = "command c1 -> n1 " + "x".repeat(ScheduleParser.MAX_LINE - "command c1 -> n1 ".length());
        assertEquals(1, ScheduleFormat.parse(HEAD + "\n" + most + "\n", "a", Faults.VOCABULARY).events().size());
        refused(HEAD + "\n" + most + "x\n", "7: the line is longer than 1 MiB");
    }

    @Test
    void aNulByte(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("a.schedule"), HEAD + "\ncommand c1 -> n1 a\0b\n");
        String message = assertThrows(InputTextException.class, () -> ScheduleFormat.read(file, Faults.VOCABULARY))
                .getMessage();
        assertTrue(message.startsWith(file + ":7: unexpected NUL byte"), message);
    }

    @Test
    void moreEventsThanTheHeapCanReplay() {
        ScheduleParser parser = new ScheduleParser(HEAD + "\n" + "boot n1\n".repeat(513), "a", Faults.VOCABULARY);
        assertEquals("a:519: the schedule has more than 512 events, which is too many for a heap of 1 MiB; shorten it,"
                + " or raise -Xmx", assertThrows(ScheduleException.class, () -> parser.parse(1 << 20)).getMessage());
    }

    @Test
    void bytesThatAreNotUtf8(@TempDir Path directory) throws IOException {
        ByteArrayOutputStream bytes = new ByteArrayOutputStream();
        bytes.writeBytes((HEAD + "\nboot n1\ncommand c1 -> n1 é").getBytes(StandardCharsets.ISO_8859_1));
        bytes.writeBytes("\n".getBytes(StandardCharsets.UTF_8));
        Path file = Files.write(directory.resolve("a.schedule"), bytes.toByteArray());
        String message = assertThrows(InputTextException.class, () -> ScheduleFormat.read(file, Faults.VOCABULARY))
                .getMessage();
        assertEquals(file + ":8: the byte 0xe9 is not valid UTF-8; save the file as UTF-8", message);
    }

    @Test
    void aCharacterThatIsCutAtTheEnd(@TempDir Path directory) throws IOException {
        Path file = Files.write(directory.resolve("a.schedule"), new byte[] {'h', '\n', (byte) 0xe6, (byte) 0xbc});
        String message = assertThrows(InputTextException.class, () -> ScheduleFormat.read(file, Faults.VOCABULARY))
                .getMessage();
        assertEquals(file + ":2: the byte 0xe6 is not valid UTF-8; save the file as UTF-8", message);
    }

    @Test
    void aFileTooLargeToBeASchedule(@TempDir Path directory) throws IOException {
        Path file = directory.resolve("large.schedule");
        try (RandomAccessFile sparse = new RandomAccessFile(file.toFile(), "rw")) {
            sparse.setLength((256L << 20) + 1);
        }
        String message = assertThrows(InputTextException.class, () -> ScheduleFormat.read(file, Faults.VOCABULARY))
                .getMessage();
        assertEquals(file + ": the file is larger than the limit of 256 MiB; shorten or split it", message);
    }

    @Test
    void missingFile(@TempDir Path directory) {
        assertThrows(NoSuchFileException.class,
                () -> ScheduleFormat.read(directory.resolve("none"), Faults.VOCABULARY));
    }
}
