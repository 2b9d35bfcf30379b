package dev.heddle.harness.inject.command;

import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** A scenario's requests in their natural order, from a request file or a list of commands. */
public record RequestList(List<ListedRequest> requests) {
    public static final RequestList EMPTY = new RequestList(List.of());

    /** The text between the name of a request and the body that replaces its own. */
    public static final String WITH_BODY = " with the body ";

    public RequestList {
        requests = List.copyOf(requests);
    }

    public boolean isEmpty() {
        return requests.isEmpty();
    }

    /** Returns the request that a command stands for, even if the command has another body. */
    public Optional<ListedRequest> find(String command) {
        String name = nameIn(command);
        return requests.stream().filter(request -> request.name().equals(name)).findFirst();
    }

    /**
     * Like {@link #find}, for a command that is known to be listed.
     *
     * @throws java.util.NoSuchElementException if it is not
     */
    public ListedRequest get(String command) {
        return find(command).orElseThrow();
    }

    /** Returns a sentence in which each request that has a title of its own is called by it, in quotes. */
    public String withTitles(String sentence) {
        if (requests.stream().noneMatch(this::hasOwnTitle)) {
            return sentence;
        }
        // A name may begin with another one, so the longest is tried first.
        String names = requests.stream().map(ListedRequest::name)
                .sorted(Comparator.comparingInt(String::length).reversed()).map(Pattern::quote)
                .collect(Collectors.joining("|", "(?:", ")(?![\\w/?{-])"));
        return Pattern.compile(names).matcher(sentence).replaceAll(name -> {
            ListedRequest request = get(name.group());
            return Matcher.quoteReplacement(hasOwnTitle(request) ? '"' + request.title() + '"' : request.name());
        });
    }

    private boolean hasOwnTitle(ListedRequest request) {
        return !request.title().isEmpty() && !request.title().contains(request.name())
                && requests.stream().filter(other -> other.title().equals(request.title())).count() == 1;
    }

    /** Returns the body that a command names in place of its request's own. */
    public static Optional<String> bodyIn(String command) {
        int body = command.indexOf(WITH_BODY);
        return body < 0 ? Optional.empty() : Optional.of(command.substring(body + WITH_BODY.length()));
    }

    /** Returns a command without its body. */
    public static String nameIn(String command) {
        int body = command.indexOf(WITH_BODY);
        return body < 0 ? command : command.substring(0, body);
    }
}
