package dev.heddle.cli.init.draft;

import dev.heddle.cli.init.draft.RequestDraft.SeenReply;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.regex.Pattern;
import java.util.stream.IntStream;

/**
 * Corrects guessed captures from what is known about the replies. If a body lacks an id, the id comes from a read that
 * lists the things. Failing that, paths use the header {@code Location}, and the variable becomes a constant.
 */
final class CaptureCorrection {
    private final List<DraftRequest> requests;
    private final Map<String, String> variables;
    /** The successful replies, by the index of their request among all. */
    private final Map<Integer, SeenReply> replies = new TreeMap<>();
    /** The reads to insert, by the index of the request that they follow. */
    private final Map<Integer, DraftRequest> lookups = new HashMap<>();

    private CaptureCorrection(RequestDraft draft) {
        requests = new ArrayList<>(draft.requests());
        variables = new LinkedHashMap<>(draft.variables());
    }

    static RequestDraft of(RequestDraft draft, Map<Integer, SeenReply> replies) {
        CaptureCorrection correction = new CaptureCorrection(draft);
        List<Integer> active = IntStream.range(0, draft.requests().size()).boxed()
                .filter(index -> draft.requests().get(index).isActive()).toList();
        IntStream.range(0, active.size()).filter(replies::containsKey)
                .forEach(position -> correction.replies.put(active.get(position), replies.get(position)));
        correction.replies.forEach(correction::correct);
        correction.replies.forEach(correction::followRenaming);
        List<DraftRequest> corrected = new ArrayList<>();
        for (int i = 0; i < correction.requests.size(); i++) {
            corrected.add(correction.requests.get(i));
            Optional.ofNullable(correction.lookups.get(i)).ifPresent(corrected::add);
        }
        return new RequestDraft(draft.origin(), correction.variables, corrected);
    }

    private void correct(int index, SeenReply reply) {
        List<ReplyCapture> captures = new ArrayList<>();
        for (ReplyCapture capture : requests.get(index).captures()) {
            Optional<ReplyCapture> corrected = capture.correctedBy(reply.body());
            if (corrected.isPresent()) {
                captures.add(corrected.get());
                continue;
            }
            Optional<DraftRequest> lookup = lookup(index, capture);
            if (lookup.isPresent()) {
                lookups.put(index, lookup.get());
                continue;
            }
            if (reply.hasLocation()) {
                captures.add(useLocation(capture.variable()));
            }
            if (isUsed(capture.variable())) {
                variables.put(capture.variable(), capture.guess().orElseThrow().fallback());
                requests.set(index, requests.get(index)
                        .withComment("No reply shows " + capture.variable() + ", so check its value at the top."));
            }
        }
        requests.set(index, requests.get(index).withCaptures(captures));
    }

    /** Captures a key again from an edit after which the next use has failed, as a new title may change a slug. */
    private void followRenaming(int index, SeenReply reply) {
        DraftRequest edit = requests.get(index);
        if (!edit.has("PUT") && !edit.has("PATCH") || !edit.captures().isEmpty()) {
            return;
        }
        for (String variable : Placeholders.in(edit.message().path().last())) {
            boolean nextUseFails = IntStream.range(index + 1, requests.size()).boxed()
                    .filter(later -> requests.get(later).isActive() && requests.get(later).uses().contains(variable))
                    .findFirst().filter(next -> !replies.containsKey(next)).isPresent();
            requests.stream().flatMap(request -> request.captures().stream())
                    .filter(capture -> nextUseFails && capture.variable().equals(variable))
                    .filter(capture -> !capture.isId() && capture.isIn(reply.body())).findFirst()
                    .ifPresent(capture -> requests.set(index, edit.withCaptures(List.of(capture))));
        }
    }

    /** Returns a read at the path of a creation, if its reply has listed a thing with the wanted value. */
    private Optional<DraftRequest> lookup(int creation, ReplyCapture capture) {
        UrlPath path = requests.get(creation).message().path();
        return replies.keySet().stream().filter(index -> !lookups.containsKey(creation))
                .filter(index -> requests.get(index).has("GET") && requests.get(index).message().path().equals(path))
                .flatMap(index -> capture.inList(replies.get(index).body()).stream().map(found -> DraftRequest
                        .of("Look up " + capture.variable(), requests.get(index).message(), List.of(found))))
                .findFirst();
    }

    /** Replaces each URL up to a variable with the location, and returns the capture of that location. */
    private ReplyCapture useLocation(String variable) {
        String location = variable.replaceFirst("Id(\\d*)$", "$1") + "Location";
        String upToVariable = "^[^?]*/" + Pattern.quote(Placeholders.of(variable));
        requests.replaceAll(request -> request.with(request.message()
                .withTarget(request.message().target().replaceFirst(upToVariable, Placeholders.of(location)))));
        return new ReplyCapture(location, "response.headers.valueOf(\"Location\")", Optional.empty());
    }

    private boolean isUsed(String variable) {
        return requests.stream().anyMatch(request -> request.isActive() && request.uses().contains(variable));
    }
}
