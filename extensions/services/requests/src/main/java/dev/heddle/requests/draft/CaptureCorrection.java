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
import java.util.stream.Stream;

/**
 * Corrects guessed captures from what is known about the replies. If a body lacks an id, the id comes from a read that
 * lists the things. Failing that, paths use the header {@code Location}, and the variable becomes a constant.
 */
final class CaptureCorrection {
    private final List<DraftRequest> originals;
    private final List<DraftRequest> requests;
    private final Map<String, String> variables;
    /** The successful replies, by the index of their request among all. */
    private final Map<Integer, SeenReply> replies = new TreeMap<>();
    /** The indexes of the successful reads, by their path before any correction. */
    private final Map<UrlPath, List<Integer>> reads = new HashMap<>();
    /** The reads to insert, by the index of the request that they follow. */
    private final Map<Integer, DraftRequest> lookups = new HashMap<>();
    /** The indexes of the requests that used each variable before any correction, in ascending order. */
    private final Map<String, List<Integer>> users = new HashMap<>();

    private CaptureCorrection(RequestDraft draft) {
        originals = draft.requests();
        requests = new ArrayList<>(originals);
        variables = new LinkedHashMap<>(draft.variables());
        for (int i = 0; i < requests.size(); i++) {
            for (String variable : requests.get(i).uses()) {
                users.computeIfAbsent(variable, _ -> new ArrayList<>()).add(i);
            }
        }
    }

    static RequestDraft of(RequestDraft draft, Map<Integer, SeenReply> replies) {
        CaptureCorrection correction = new CaptureCorrection(draft);
        List<Integer> active = IntStream.range(0, draft.requests().size()).boxed()
                .filter(index -> draft.requests().get(index).isActive()).toList();
        IntStream.range(0, active.size()).filter(replies::containsKey)
                .forEach(position -> correction.addReply(active.get(position), replies.get(position)));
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

    private void addReply(int index, SeenReply reply) {
        replies.put(index, reply);
        if (originals.get(index).has("GET")) {
            reads.computeIfAbsent(originals.get(index).message().path(), _ -> new ArrayList<>()).add(index);
        }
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
            if (activeUsers(capture.variable()).findAny().isPresent()) {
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
        return activeUsers(variable).filter(user -> user > index).findFirst()
                .filter(next -> !replies.containsKey(next)).isPresent();
    }

    /** Returns a read at the path of a creation, if its reply has listed a thing with the wanted value. */
    private Optional<DraftRequest> lookup(int creation, ReplyCapture capture) {
        if (lookups.containsKey(creation)) {
            // Only one read is inserted after a request.
            return Optional.empty();
        }
        for (int index : reads.getOrDefault(originals.get(creation).message().path(), List.of())) {
            DraftRequest read = requests.get(index);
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
        for (int user : users.getOrDefault(variable, List.of())) {
            DraftMessage message = requests.get(user).message();
            String target = message.target().replaceFirst(upToVariable, Placeholders.of(location));
            requests.set(user, requests.get(user).with(message.withTarget(target)));
        }
        return new ReplyCapture(location, "response.headers.valueOf(\"Location\")", Optional.empty());
    }

    /** Returns the indexes of the active requests that still use a variable. */
    private Stream<Integer> activeUsers(String variable) {
        return users.getOrDefault(variable, List.of()).stream()
                .filter(index -> requests.get(index).isActive() && requests.get(index).uses().contains(variable));
    }
}
