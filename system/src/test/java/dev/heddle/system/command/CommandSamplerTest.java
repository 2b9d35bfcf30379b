package dev.heddle.system.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.invariant.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CommandSamplerTest {
    private static RequestCatalog sample(int maxCommands, Function<RandomSource, String> generator) {
        CommandSampler sampler = new CommandSampler(maxCommands);
        sampler.sample(generator);
        return sampler.catalog(Map.of("GET /gone/7", 410));
    }

    private static char letter(RandomSource random) {
        return (char) random.between('a', 'z');
    }

    @Test
    void oneGeneratorMayHaveSeveralKinds() {
        assertEquals(List.of("GET /health", "POST /orders/*"),
                sample(-1, random -> random.oneOf("GET /health", "POST /orders/" + random.number())).kinds());
    }

    @Test
    void randomWordsAreValues() {
        RequestCatalog catalog = sample(-1, random -> "GET /" + letter(random) + "/likes/" + letter(random));

        assertEquals(List.of("GET /{name}/likes/{name}"), catalog.kinds());
        assertEquals(Optional.of("GET /{name}/likes/{name}"), catalog.kindOf("GET /ann/likes/tea"));
    }

    @Test
    void aTransferToOneselfNeedNotSucceed() {
        assertEquals(List.of("POST /ann/bob", "POST /bob/ann"),
                sample(-1, random -> "POST /" + random.oneOf("ann", "bob") + "/" + random.oneOf("ann", "bob")).kinds());
    }

    @Test
    void commandsBeyondTheLimitAreNotListed() {
        assertEquals(List.of("open"), sample(2, random -> random.number() <= 2 ? "open" : "close").kinds());
    }

    @Test
    void aCommandWithAReplyAddressNeedsAReply() {
        assertEquals(Set.of("Get"),
                sample(-1, random -> random.oneOf("Get[replyTo=client]", "Put[owner=\"client\"]")).asked());
    }

    @Test
    void onlyTheDeclaredStatusIsASuccess() {
        RequestCatalog catalog = sample(-1, random -> "GET /gone/1");

        assertTrue(catalog.isSuccess("GET /gone/*", new Reply("", "", false, 410)));
        assertFalse(catalog.isSuccess("GET /gone/*", new Reply("", "", false, 200)));
        assertFalse(catalog.isSuccess("GET /other", new Reply("", "", false, 410)));
    }
}
