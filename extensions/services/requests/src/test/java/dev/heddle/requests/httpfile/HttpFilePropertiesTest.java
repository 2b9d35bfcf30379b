package dev.heddle.requests.httpfile;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.random.Rng;
import dev.heddle.harness.support.text.SavedForms;
import dev.heddle.harness.support.text.SeededCases;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Properties of a request file with its surroundings. A {@code ·} stands for a space that is not data. */
class HttpFilePropertiesTest {
    private static final String REQUESTS = "API.HTTP";
    private static final Map<String, String> FILES = new TreeMap<>(Map.of(REQUESTS, """
            @host·=·shop.example:8080
            @base·=·http://{{host}}/v1
            #·@name·login
            POST·{{base}}/login·HTTP/1.1
            Content-Type:·application/x-www-form-urlencoded
            Authorization:·Basic·ann·{{$dotenv·PASSWORD}}

            user={{%user}}·&·city={{$dotenv·CITY}}

            >·{%
            const·body·=·JSON.parse(response.body);
            client.global.set("id",·body.items[0].id·||·`a${body.b}`·+·String(1));
            client.global.set("place",·response.headers.valueOf("Location").match(/(\\d+)$/)[1]);
            %}
            ###·Köln
            <·before.js
            PUT·/orders/{{number}}
                ?at·=·{{$datetime·"YYYY-MM-DD"·-3·h}}·&
                n={{$random.integer(1,·9)}}

            <@·body.json
            ###
            POST·shop.example

            {"text": "two  spaces", "n": {{$randomInt·1·9}}}
            ###
            GET·/orders/{{id}}/{{place}}/{{login.response.body.$.items[-1:].id}}
            """, ".env", """
            export·PASSWORD·=·"a # b"·#·quoted
            CITY=Köln  am Rhein·#·bare
            """, "http-client.env.json", """
            {"dev":·{"user":·"{{$shared first}}",·"list":·[1,·{"a":·2.5}],},
            "$shared":·{"first":·"Zoë"}}
            """, "before.js", """
            request.variables.set("number",·$random.alphabetic(3)·+·"x");
            """, "body.json", "{\"second\": {{list[1].a}}}"));
    private static final List<String> PIECES = Stream.concat(
            FILES.values().stream().flatMap(text -> Stream.of(clean(text).split("(?<=[ \n.(])|(?=\\{\\{)"))),
            Stream.of("\n", " ", "(", "[", "{", "{{", "}}", "%", "/*", "\"", "`", "\\", ".a", "&", "?", "#", "a=",
                    "{\"a\":", "@a = {{a}}{{a}}\n", "var body = '' + body + body || body;\n", "###\nGET /{{id}}\n"))
            .distinct().toList();

    @TempDir
    Path directory;

    @Test
    void filesAsEditorsSaveThemGiveTheSameRequests() throws IOException {
        writeClean();
        List<Resolution> expected = resolved();
        assertEquals("user=Zo%C3%AB&city=K%C3%B6ln%20%20am%20Rhein", ((ResolvedRequest) expected.getFirst()).body());
        SeededCases.run(100, rng -> {
            for (Map.Entry<String, String> file : FILES.entrySet()) {
                // An included body is sent as it is, so another form of it is another request.
                if (!file.getKey().equals("body.json")) {
                    Files.write(directory.resolve(file.getKey()), SavedForms.encoded(saved(file.getValue(), rng), rng));
                }
            }
            assertEquals(expected, resolved());
        });
    }

    @Test
    void aDamagedFileIsReadOrRefusedWithItsLine() throws IOException {
        writeClean();
        SeededCases.run(500, rng -> {
            String name = rng.chance(0.5) ? REQUESTS : rng.pick(List.copyOf(FILES.keySet()));
            String text = clean(FILES.get(name));
            Files.write(directory.resolve(name), SavedForms.damaged(text, PIECES, rng));
            try {
                resolved().forEach(resolution -> assertNotNull(resolution));
            } catch (IllegalArgumentException refusal) {
                assertTrue(refusal.getMessage().matches("(?s)[^:]+:[1-9][0-9]*: .+; .+"), refusal::toString);
            } finally {
                Files.writeString(directory.resolve(name), text, UTF_8);
            }
        });
    }

    private void writeClean() throws IOException {
        for (Map.Entry<String, String> file : FILES.entrySet()) {
            Files.writeString(directory.resolve(file.getKey()), clean(file.getValue()));
        }
    }

    private List<Resolution> resolved() {
        HttpFile file = HttpFile.load(
                directory.resolve(REQUESTS).toString(), ClassLoader.getPlatformClassLoader(), Optional.empty());
        FileClient client = new FileClient(file);
        return IntStream.range(0, file.requests().size()).mapToObj(index -> client.resolve(index, 1)).toList();
    }

    private static String clean(String text) {
        return text.replace('·', ' ');
    }

    /** Adds spaces and comments. A blank line is only doubled, because a new one would end the headers. */
    private static String saved(String text, Rng rng) {
        return text.lines().map(line -> {
            String comment = rng.chance(0.2) ? SavedForms.margin(rng) + "// a comment\n" : "";
            String blank = line.isEmpty() && rng.chance(0.5) ? SavedForms.margin(rng) + "\n" : "";
            return comment + blank + line.replace("·", SavedForms.blanks(rng)) + SavedForms.margin(rng);
        }).collect(Collectors.joining("\n"));
    }
}
