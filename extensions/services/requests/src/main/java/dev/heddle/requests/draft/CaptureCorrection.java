package dev.heddle.requests.draft;

import dev.heddle.requests.draft.RequestDraft.SeenReply;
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
            if (correction.lookups.containsKey(i)) {
                corrected.add(correction.lookups.get(i));
            }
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
        boolean isEdit = edit.has("PUT") || edit.has("PATCH");
        if (!isEdit || !edit.captures().isEmpty()) {
            return;
        }
        for (String variable : Placeholders.in(edit.message().path().last())) {
            if (!hasNextUseFailed(variable, index)) {
                continue;
            }
            requests.stream().flatMap(request -> request.captures().stream())
                    .filter(capture -> capture.variable().equals(variable))
                    .filter(capture -> !capture.isId() && capture.isIn(reply.body())).findFirst()
                    .ifPresent(capture -> requests.set(index, edit.withCaptures(List.of(capture))));
        }
    }

    private boolean hasNextUseFailed(String variable, int index) {
        for (int later = index + 1; later < requests.size(); later++) {
            DraftRequest request = requests.get(later);
            if (request.isActive() && request.uses().contains(variable)) {
                return !replies.containsKey(later);
            }
        }
        return false;
    }

    /** Returns a read at the path of a creation, if its reply has listed a thing with the wanted value. */
    private Optional<DraftRequest> lookup(int creation, ReplyCapture capture) {
        if (lookups.containsKey(creation)) {
            // Only one read is inserted after a request.
            return Optional.empty();
        }
        UrlPath path = requests.get(creation).message().path();
        for (int index : replies.keySet()) {
            DraftRequest read = requests.get(index);
            if (!read.has("GET") || !read.message().path().equals(path)) {
                continue;
            }
            Optional<ReplyCapture> listed = capture.inList(replies.get(index).body());
            if (listed.isPresent()) {
                String title = "Look up " + capture.variable();
                return Optional.of(DraftRequest.of(title, read.message(), List.of(listed.get())));
            }
        }
        return Optional.empty();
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
