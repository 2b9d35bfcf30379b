package dev.heddle.extensions.init;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.regex.Pattern;

/** Spring's condition on the active profiles, such as {@code dev, test} or {@code postgres & !(cloud | demo)}. */
sealed interface ProfileCondition {
    /** Matches an operator, a parenthesis, or the name of a profile. */
    Pattern TOKEN = Pattern.compile("[,|&!()]|[^,|&!()\\s]+");

    boolean holdsFor(List<String> active);

    /** Returns the profiles that this condition names outside of any negation. */
    List<String> wantedProfiles();

    /** Parses a condition. It accepts a malformed one, because Spring reports that when the service starts. */
    static ProfileCondition parse(String text) {
        Deque<String> tokens = new ArrayDeque<>();
        TOKEN.matcher(text).results().forEach(token -> tokens.add(token.group()));
        return parseDisjunction(tokens);
    }

    private static ProfileCondition parseDisjunction(Deque<String> tokens) {
        List<ProfileCondition> parts = new ArrayList<>(List.of(parseConjunction(tokens)));
        while ("|".equals(tokens.peek()) || ",".equals(tokens.peek())) {
            tokens.remove();
            parts.add(parseConjunction(tokens));
        }
        return new Disjunction(parts);
    }

    private static ProfileCondition parseConjunction(Deque<String> tokens) {
        List<ProfileCondition> parts = new ArrayList<>(List.of(parseOperand(tokens)));
        while ("&".equals(tokens.peek())) {
            tokens.remove();
            parts.add(parseOperand(tokens));
        }
        return new Conjunction(parts);
    }

    private static ProfileCondition parseOperand(Deque<String> tokens) {
        if (tokens.isEmpty()) {
            return new Disjunction(List.of());
        }
        String token = tokens.remove();
        if (token.equals("!")) {
            return new Negation(parseOperand(tokens));
        }
        if (token.equals("(")) {
            ProfileCondition enclosed = parseDisjunction(tokens);
            // Skip the closing parenthesis.
            tokens.poll();
            return enclosed;
        }
        return new NamedProfile(token);
    }

    /** The condition that one profile is active. */
    record NamedProfile(String name) implements ProfileCondition {
        @Override
        public boolean holdsFor(List<String> active) {
            return active.contains(name);
        }

        @Override
        public List<String> wantedProfiles() {
            return List.of(name);
        }
    }

    /** The condition that another one does not hold. */
    record Negation(ProfileCondition negated) implements ProfileCondition {
        @Override
        public boolean holdsFor(List<String> active) {
            return !negated.holdsFor(active);
        }

        @Override
        public List<String> wantedProfiles() {
            return List.of();
        }
    }

    /** The condition that all parts hold. */
    record Conjunction(List<ProfileCondition> parts) implements ProfileCondition {
        @Override
        public boolean holdsFor(List<String> active) {
            return parts.stream().allMatch(part -> part.holdsFor(active));
        }

        @Override
        public List<String> wantedProfiles() {
            return parts.stream().flatMap(part -> part.wantedProfiles().stream()).toList();
        }
    }

    /** The condition that at least one part holds. */
    record Disjunction(List<ProfileCondition> parts) implements ProfileCondition {
        @Override
        public boolean holdsFor(List<String> active) {
            return parts.stream().anyMatch(part -> part.holdsFor(active));
        }

        @Override
        public List<String> wantedProfiles() {
            return parts.stream().flatMap(part -> part.wantedProfiles().stream()).toList();
        }
    }
}
