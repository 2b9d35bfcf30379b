package dev.heddle.extensions.trials.list;

import dev.heddle.api.NodeSpec;
import dev.heddle.api.ScenarioSpec;
import dev.heddle.harness.inject.command.ListedRequest;
import dev.heddle.harness.inject.command.RequestList;
import dev.heddle.harness.support.secret.Secrets;
import dev.heddle.jvm.thread.Unsimulated;
import dev.heddle.requests.httpfile.FileRequest;
import dev.heddle.requests.httpfile.HttpFile;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A scenario's request file, with the command that stands for each of its requests. */
public final class ListedFile {
    /** Matches the path of a login. Only this shows which request supplies a session cookie. */
    private static final Pattern LOGIN_PATH =
            Pattern.compile("(?i)POST .*/(log-?in|sign-?in|sessions?|authenticate)/?");

    private final HttpFile file;

    /** @throws IllegalArgumentException if the file cannot be read */
    public ListedFile(ScenarioSpec.RequestFile spec) {
        ClassLoader loader = Thread.currentThread().getContextClassLoader();
        file = Unsimulated.call(() -> HttpFile.load(spec.name(), loader, Optional.ofNullable(spec.environment())));
        file.secrets().forEach(Secrets::alwaysMask);
    }

    HttpFile file() {
        return file;
    }

    /** Returns the request that a command stands for. */
    Optional<FileRequest> find(String command) {
        String name = RequestList.nameIn(command);
        return file.requests().stream().filter(request -> request.label().equals(name)).findFirst();
    }

    /** Returns the line of a request in the file. */
    public OptionalInt lineOf(String command) {
        return find(command).stream().mapToInt(FileRequest::line).findFirst();
    }

    /** Returns the requests for the engine. A host that names a process selects it, and any other stands for all. */
    public List<ListedRequest> requests(List<? extends NodeSpec<?>> processes) {
        List<ListedRequest> listed = new ArrayList<>();
        boolean usesTokens = file.requests().stream().anyMatch(request -> !request.logins().isEmpty());
        List<String> cookieLogin = List.of();
        for (FileRequest request : file.requests()) {
            boolean isCookieLogin = !usesTokens && LOGIN_PATH.matcher(request.kind()).matches();
            List<String> implied = isCookieLogin ? List.of() : cookieLogin;
            ListedRequest.Links links = new ListedRequest.Links(joined(request.needs(), implied),
                    joined(request.logins(), implied), request.captures(), request.hasUniqueValues());
            listed.add(new ListedRequest(
                    request.label(), request.kind(), semanticsOf(request), receivers(request, processes), links,
                    request.title()));
            if (isCookieLogin) {
                cookieLogin = List.of(request.label());
            }
        }
        return listed;
    }

    private static List<String> joined(List<String> some, List<String> more) {
        return Stream.concat(some.stream(), more.stream()).distinct().toList();
    }

    private static ListedRequest.Semantics semanticsOf(FileRequest request) {
        return switch (request.method()) {
            case "GET", "HEAD", "OPTIONS" -> ListedRequest.Semantics.READ;
            case "PUT" -> ListedRequest.Semantics.REPLACEMENT;
            case "DELETE" -> ListedRequest.Semantics.DELETION;
            default -> ListedRequest.Semantics.WRITE;
        };
    }

    private static List<String> receivers(FileRequest request, List<? extends NodeSpec<?>> processes) {
        List<String> named = processes.stream().filter(process -> process.name().equals(request.host())
                || ScenarioSpec.settingsOf(process).hosts.contains(request.host())).map(NodeSpec::name).toList();
        return named.isEmpty() ? processes.stream().map(NodeSpec::name).toList() : named;
    }
}
