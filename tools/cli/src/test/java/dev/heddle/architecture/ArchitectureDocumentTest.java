package dev.heddle.architecture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** docs/ARCHITECTURE.md names only types and directories that exist. */
class ArchitectureDocumentTest {
    private static final Pattern CODE = Pattern.compile("`([^`]+)`");
    private static final Pattern TYPE = Pattern.compile("[A-Z][a-z][A-Za-z0-9]*");
    private static final Pattern DIRECTORY = Pattern.compile("[a-z][A-Za-z0-9/_-]*/");
    private static final int FEWEST_NAMES = 20;

    @Test
    void everyTypeAndDirectoryItNamesExists() {
        Set<String> types = SourceTree.sources().stream()
                .map(f -> f.getFileName().toString().replaceFirst("\\.[a-z]+$", ""))
                .collect(Collectors.toSet());
        List<String> gone = new ArrayList<>();
        int checked = 0;
        for (String name : names()) {
            boolean directory = DIRECTORY.matcher(name).matches();
            if (directory || TYPE.matcher(name).matches()) {
                checked++;
                if (directory ? !Files.isDirectory(SourceTree.root().resolve(name)) : !types.contains(name)) {
                    gone.add(name);
                }
            }
        }
        assertEquals(List.of(), gone, "docs/ARCHITECTURE.md names what is gone");
        assertTrue(checked >= FEWEST_NAMES, "only " + checked + " names were found to check");
    }

    private static List<String> names() {
        Path document = SourceTree.root().resolve("docs/ARCHITECTURE.md");
        List<String> names = new ArrayList<>();
        String prose = String.join("\n", SourceTree.lines(document)).replaceAll("(?s)```.*?```", "");
        Matcher matcher = CODE.matcher(prose);
        while (matcher.find()) {
            names.add(matcher.group(1));
        }
        return names;
    }
}
