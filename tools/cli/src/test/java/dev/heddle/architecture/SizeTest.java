package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Lines are short, and type names are unique. */
class SizeTest {
    private static final int MAX_COLUMNS = 120;

    @Test
    void noLineIsLongerThan120Characters() {
        List<String> tooLong = new ArrayList<>();
        for (Path file : SourceTree.sources()) {
            List<String> lines = SourceTree.lines(file);
            for (int i = 0; i < lines.size(); i++) {
                if (lines.get(i).codePointCount(0, lines.get(i).length()) > MAX_COLUMNS) {
                    tooLong.add(SourceTree.root().relativize(file) + ":" + (i + 1));
                }
            }
        }
        assertEquals(List.of(), tooLong, "break");
    }

    @Test
    void typeNamesAreUnique() {
        Map<String, List<String>> directories = SourceTree.sources().stream()
                .map(SourceTree.root()::relativize)
                .filter(file -> file.toString().contains("main") && !file.endsWith("package-info.java"))
                .collect(Collectors.groupingBy(file -> file.getFileName().toString(), TreeMap::new,
                        Collectors.mapping(file -> file.getParent().toString(), Collectors.toList())));
        directories.values().removeIf(places -> places.size() == 1);
        assertEquals(Map.of(), directories, "rename one of them");
    }

    @Test
    void theSourcesAreFound() {
        assertTrue(SourceTree.sources().size() > 50, "only " + SourceTree.sources());
    }
}
