package dev.heddle.system.command;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import dev.heddle.api.RandomSource;
import dev.heddle.harness.inject.command.CommandKind;
import dev.heddle.harness.inject.command.RequestCatalog;
import dev.heddle.harness.inject.command.Workload;
import dev.heddle.harness.invariant.Reply;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import org.junit.jupiter.api.Test;

class CommandSamplerTest {
    private static RequestCatalog sample(int maxCommands, Function<RandomSource, String> generator) {
        CommandSampler sampler = new CommandSampler(maxCommands);
        sampler.sample(generator, List.of("n1"));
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
        assertEquals(List.of(CommandKind.Need.REPLY, CommandKind.Need.HANDLER),
                sample(-1, random -> random.oneOf("Get[replyTo=client]", "Put[owner=\"client\"]")).entries().stream()
                        .map(CommandKind::need).toList());
    }

    @Test
    void onlyTheDeclaredStatusIsASuccess() {
        RequestCatalog catalog = sample(-1, random -> "GET /gone/1");

        assertTrue(catalog.isSuccess("GET /gone/*", new Reply("", "", false, 410)));
        assertFalse(catalog.isSuccess("GET /gone/*", new Reply("", "", false, 200)));
        assertTrue(catalog.isSuccess("GET /gone/ann", new Reply("", "", false, 410)));
        assertFalse(catalog.isSuccess("GET /other", new Reply("", "", false, 410)));
    }

    @Test
    void routesMayRepeatAWordOrContainADigit() {
        assertEquals(List.of("GET /b2b", "GET /p2p", "POST /carts/v1/carts"),
                sample(-1, random -> random.oneOf("GET /b2b", "GET /p2p", "POST /carts/v1/carts")).kinds());
    }

    @Test
    void generatorsWithOneRouteAreToldApart() {
        CommandSampler sampler = new CommandSampler(-1);
        sampler.sample(random -> "POST /rpc {id:" + random.number() + ",method:ping}", List.of("a"));
        sampler.sample(random -> "POST /rpc {id:" + random.number() + ",method:pay}", List.of("a"));
        sampler.sample(random -> "POST /jobs", List.of("a"));
        sampler.sample(random -> "POST /jobs", List.of("b"));
        RequestCatalog catalog = sampler.catalog(Map.of());

        assertEquals(List.of("POST /jobs to a", "POST /jobs to b", "POST /rpc (pay)", "POST /rpc (ping)"),
                catalog.kinds());
        assertEquals(Optional.of("POST /rpc (pay)"), catalog.nameOf(new Workload.Draw("POST /rpc {method:pay}")));
        assertEquals(Optional.of("POST /jobs to b"), catalog.nameOf(new Workload.Draw("POST /jobs", "b"::equals)));
    }
}
