package dev.heddle.harness.support.secret;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.harness.support.random.Rng;
import java.util.List;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Test;

class SecretsTest {
    /** Checks that exactly the parts between « and » are masked in each line. */
    private static void assertMasks(UnaryOperator<String> mask, String lines) {
        assertMasks(mask, "MASKED", lines);
    }

    private static void assertMasks(UnaryOperator<String> mask, String replacement, String lines) {
        lines.lines().forEach(line -> {
            String expected = line.replaceAll("«.*?»", replacement);
            assertEquals(expected, mask.apply(line.replaceAll("[«»]", "")), line);
            assertEquals(expected, mask.apply(expected));
        });
    }

    @Test
    void masksSecrets() {
        assertMasks(Secrets::mask, """
                Login[user=ann, password=«correct horse;&», attempt=2]
                Login{pwd=«1234» attempt=2}
                Login("ann",password="«a \\" b»",2)
                Open[credentials=«Pair[a=b, c=d]», id=3]
                Map(API_KEY -> «abc», secrets -> «List(a, b)»)
                {"client_secret": "«abc»", "accessToken":"«eyJhbGciOi.J9»"}
                "{\\"password\\": \\"«abc»\\"}"
                POST /seats [Authorization: Bearer «42»] [X-Api-Key: «abc»] body
                GET /seats?token=«ghp_0123456789»&seat=7
                cannot reach postgres://ann:«p@ss»@db:5432/shop?password=«abc»&ssl=true
                jdbc:sqlserver://db;password=«abc»;user=ann
                jdbc:sqlserver://db:1433;user=ann;password=«p@ssword»;encrypt=true
                sasl.jaas.config="«Plain required user_ann=\\"abc\\";»"
                PlainLoginModule required username="ann" password='«abc»';
                uses ssl.key.password = «abc» for n1
                cut short: password="«ab…»
                """);
    }

    @Test
    void keepsWhatExplanationsNeed() {
        assertMasks(Secrets::mask, """
                Write[token=3, fencingToken=1767225600000000, key=customer-123456789, value=x]
                Grant[token=FencingTokenOfLease[generationNumber=3], lockToken=Some(n1-3)]
                Payment[authorization=APPROVED, password=null, secrets=[], pwd=, requirePassword=true]
                password-timeout=5s, the password is wrong at Password.java:12
                akka://shop@n1:2551/user/a http://n1:8080/ann@example.com
                http://n1:8080?to=ann@example.com
                Login[password=MAS…
                """);
    }

    @Test
    void masksOnlyLiteralsInSourceCode() {
        assertMasks(Secrets::maskSource, """
                this.password = password; log("password=" + password + ".");
                static final String PASSWORD = "«abc»";
                val secret: String = "«abc»"
                settings.put("db.password", "«abc»");
                """);
    }

    @Test
    void masksArgumentsToTheirEnd() {
        assertMasks(Secrets::maskArgument, "MASKED_1",
                "password=«a),b=c»\n--target-option=pwd=«a),b=c»\nurl=a://b:«c»@d\n--json");
    }

    @Test
    void aMaskSaysNothingAboutItsValue() {
        assertEquals(Secrets.mask("pwd=Aa"), Secrets.mask("pwd=hunter2"));
        assertTrue(Secrets.matches(Secrets.mask("user=ann, pwd=Aa"), "user=ann, pwd=Aa"));
        assertFalse(Secrets.matches(Secrets.mask("user=ann, pwd=Aa"), "user=bob, pwd=Aa"));
    }

    @Test
    void markedSecretsDifferUntilTheyAreMasked() {
        assertNotEquals(Secrets.mark("Aa"), Secrets.mark("BB"));
        assertEquals("Account(MASKED,3)", Secrets.mask("Account(" + Secrets.mark("Aa") + ",3)"));
    }

    /** A schedule is masked again when it is read, and must still match. */
    @Test
    void anyTextIsMaskedOnceAndCanBeRestored() {
        String[] parts = "pwd=|token=|pwd|: |a://b:|@|\"|'|\\|[|]|, |,| |x|abcdefghijkl|=|/|Bearer |…|\n".split("\\|");
        Rng rng = new Rng(1);
        for (int i = 0; i < 5_000; i++) {
            StringBuilder drawn = new StringBuilder();
            for (int part = 0; part < 12; part++) {
                drawn.append(parts[rng.nextInt(parts.length)]);
            }
            String text = drawn.toString();
            assertEquals(Secrets.mask(text), Secrets.mask(Secrets.mask(text)), text);
            SecretStore store = SecretStore.ofRepeated(List.of(text, text));
            assertEquals(text, store.restore(store.maskKnown(text)));
        }
    }

    @Test
    void aStoreMasksOnlyWhatItCanRestore() {
        SecretStore store = SecretStore.ofRepeated(List.of("pwd=$a", "pwd=drawn", "pwd=b", "pwd=$a", "pwd=b"));
        assertEquals("pwd=MASKED_1 pwd=drawn pwd=MASKED_2", store.maskKnown("pwd=$a pwd=drawn pwd=b"));
        assertEquals("pwd=b pwd=$a", store.restore("pwd=MASKED_2 pwd=MASKED_1"));
        assertThrows(IllegalArgumentException.class, () -> store.restore("pwd=MASKED_3"));
    }

    @Test
    void aCommandCannotMoveASecretToAFieldThatIsShown() {
        SecretStore store = SecretStore.ofRepeated(List.of("pwd=abc", "pwd=abc"));
        assertThrows(IllegalArgumentException.class, () -> store.restore("Say[text=MASKED_1]"));
    }

    @Test
    void aSuppliedSecretReachesOnlyItsOwnOption() {
        SecretOptions options = new SecretOptions("password=abc url=a://ann:def@db");
        assertEquals("url=a://ann:def@db", options.restore("target", "url=a://ann:MASKED_1@db"));
        assertEquals("password=abc", options.restore("target", "password=MASKED_1"));
        for (String moved : List.of("greeting=MASKED_1", "url=a://ann:MASKED_1@stranger")) {
            assertTrue(assertThrows(IllegalArgumentException.class, () -> options.restore("target", moved))
                    .getMessage().endsWith("HEDDLE_MASKED_OPTIONS"));
        }
    }

    @Test
    void differentSecretsOfOneOptionAreKeptApart() {
        SecretOptions options = new SecretOptions("");
        assertEquals("pwd=MASKED_1", options.maskAndKeep("one", "pwd=a"));
        assertEquals("pwd=MASKED_2", options.maskAndKeep("one", "pwd=b"));
        assertEquals("pwd=MASKED_1", options.maskAndKeep("other", "pwd=c"));
        assertEquals("pwd=b", options.restore("one", "pwd=MASKED_2"));
        assertEquals("pwd=c", options.restore("other", "pwd=MASKED_1"));
    }
}
