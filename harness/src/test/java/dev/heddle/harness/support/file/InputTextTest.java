package dev.heddle.harness.support.file;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.function.Executable;
import org.junit.jupiter.api.io.TempDir;

class InputTextTest {
    private static final String TEXT = "Köln\r\n\uD83D\uDE00\n";
    private static final int MIB = 1 << 20;

    @TempDir
    Path directory;

    private static String refusal(Executable reading) {
        return assertThrows(InputTextException.class, reading).getMessage();
    }

    @Test
    void theByteOrderMarkChoosesTheEncodingAndIsRemoved() throws IOException {
        assertEquals(TEXT, InputText.decode(TEXT.getBytes(UTF_8), "a"));
        for (Charset charset : List.of(UTF_8, UTF_16LE, UTF_16BE)) {
            Path file = Files.writeString(directory.resolve("a"), "\uFEFF" + TEXT, charset);
            assertEquals(TEXT, InputText.read(file, 1));
            assertEquals(TEXT, InputText.beginning(file, 100));
            assertEquals("", InputText.decode("\uFEFF".getBytes(charset), "a"));
        }
    }

    @Test
    void invalidBytesAreRefusedWithTheirLine() {
        assertEquals("a:3: the byte 0xf6 is not valid UTF-8; save the file as UTF-8",
                refusal(() -> InputText.decode("one\r\n\nKöln\n".getBytes(ISO_8859_1), "a")));
        byte[] whole = "\uFEFFone\ntwo".getBytes(UTF_16LE);
        assertEquals("a:2: the byte 0x6f is not valid UTF-16; save the file as UTF-8",
                refusal(() -> InputText.decode(Arrays.copyOf(whole, whole.length - 1), "a")));
    }

    @Test
    void utf16WithoutAMarkIsNotGuessed() {
        assertEquals("a:1: unexpected NUL byte, as in a binary file or in UTF-16 without a byte order mark; save the"
                + " file as UTF-8", refusal(() -> InputText.decode("one\n".getBytes(UTF_16LE), "a")));
    }

    @Test
    void theLimitHoldsForFilesAndStreams() throws IOException {
        String full = "x".repeat(MIB);
        Path file = Files.writeString(directory.resolve("a"), full);
        assertEquals(full, InputText.read(file, 1));

        Files.writeString(file, full + "x");
        String expected = "a: the file is larger than the limit of 1 MiB; shorten or split it";
        assertEquals(expected, refusal(() -> InputText.read(file, "a", 1)));
        assertEquals(expected,
                refusal(() -> InputText.read(new ByteArrayInputStream(Files.readAllBytes(file)), "a", 1)));
    }

    @Test
    void aFileThatWouldFillTheHeapIsRefused() {
        assertEquals("a: the file is too large for a heap of 512 MiB; shorten it, or raise -Xmx above 2400m",
                refusal(() -> InputText.requireSize(150L * MIB, "a", 256, 512L * MIB)));
    }

    @Test
    void theBeginningOfADamagedFileCanBeRecognized() throws IOException {
        Path file = Files.writeString(directory.resolve("a"), "Köln and more", ISO_8859_1);
        assertEquals("K\uFFFDln", InputText.beginning(file, 4));
    }
}
