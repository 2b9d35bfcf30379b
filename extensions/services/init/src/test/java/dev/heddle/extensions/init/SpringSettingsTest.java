package dev.heddle.extensions.init;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The tables hold what Spring Boot 3.5 does with the same files. */
class SpringSettingsTest {
    @TempDir
    private Path project;

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            prod; !(prod | cloud); false
            dev;  !(prod | cloud); true
            c;    a & (b | c);     false
            a,c;  a & (b | c);     true
            a;    !(a & b);        true
            a;    !(b) & a;        true
            a;    !b & !c;         true
            a;    ! a;             false
            a;    b, !a;           false
            a;    !b, !a;          true
            a;    ${PROFILE:a};    true
            a;    '';              true
            """)
    void aDocumentAppliesIfItsConditionHolds(String active, String condition, boolean applies) throws IOException {
        SpringSettings settings = settings(
                "spring.profiles.active=" + active, "#---", "spring.config.activate.on-profile=" + condition, "x=1");

        assertEquals(applies, settings.values(name -> "").containsKey("x"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', textBlock = """
            active=a group.a=b,c group.b=d,a;                 a b d c
            include=i active=a;                               i a
            include=i group.i=j;                              i j
            include=i #--- include=j active=a;                j i a
            include=${INCLUDED:i} active=a group.a=${MORE:b}; i a b
            default=${DEFAULT:d} group.d=e;                   d e
            active=${PROFILE:};                               default
            group.default=e;                                  default e
            """)
    void profilesAreIncludedAndExpanded(String lines, String active) throws IOException {
        String[] properties = lines.replaceAll("(\\S+?)=", "spring.profiles.$1=").split(" ");

        assertEquals(List.of(active.split(" ")), settings(properties).active());
    }

    @Test
    void aNegatedProfileIsNoAlternativeAndChoosesNoDatabase() throws IOException {
        Files.writeString(project.resolve("application-postgres.properties"), "");
        SpringSettings settings = settings("spring.profiles.active=demo", "#---",
                "spring.config.activate.on-profile=!(demo | cloud)", "spring.datasource.url=jdbc:h2:mem:shop");

        assertEquals(List.of("demo,postgres"), settings.alternatives());
    }

    @ParameterizedTest
    @CsvSource({"on, true", "NO, false", "010, 8", "1_000, 1000", "2026-01-31, 2026-01-31", "\"on\", on", "~, ''"})
    void yamlHasTheValuesOfVersion11(String written, String value) throws IOException {
        Files.writeString(project.resolve("application.yml"), "x: " + written);

        assertEquals(value, settings().values(name -> "").get("x"));
    }

    private SpringSettings settings(String... lines) throws IOException {
        Files.write(project.resolve("application.properties"), List.of(lines));
        return new SpringSettings(new BuiltModule(project, Path.of(""), List.of(project), List.of()));
    }
}
