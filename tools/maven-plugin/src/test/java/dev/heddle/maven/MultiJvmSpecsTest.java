package dev.heddle.maven;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Properties;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MultiJvmSpecsTest {
    @TempDir
    private Path classes;

    private MultiJvmSpecs specs(String filter) throws IOException {
        Files.createDirectory(classes.resolve("shop"));
        for (String name : List.of("JoinMultiJvmNode1", "JoinMultiJvmNode2", "LeaveMultiJvmNode1", "CartTest")) {
            Files.createFile(classes.resolve("shop/" + name + ".class"));
        }
        Properties given = new Properties();
        given.put("test", filter);
        return MultiJvmSpecs.in(classes, given);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            *                 | [shop.Join, shop.Leave]
            Jo*               | [shop.Join]
            JoinMultiJvmNode2 | [shop.Join]
            **/Join*          | [shop.Join]
            shop/Join         | [shop.Join]
            !Join#one         | [shop.Join, shop.Leave]
            !Join             | [shop.Leave]
            CartTest          | []
            """)
    void theFilterOfSurefireSelectsSpecs(String filter, String selected) throws IOException {
        assertEquals(selected, specs(filter).addTo(List.of()).stream().sorted().toList().toString());
    }

    @Test
    void aSpecRunsOnceEvenIfALaterPluginFindsItsClasses() throws IOException {
        MultiJvmSpecs specs = specs("Join");

        assertEquals(List.of("shop.CartTest", "shop.Join"), specs.addTo(List.of("shop.CartTest")));
        assertEquals(List.of(), specs.addTo(List.of("shop.JoinMultiJvmNode1", "shop.Join")));
        assertFalse(specs.areLeft());
    }
}
