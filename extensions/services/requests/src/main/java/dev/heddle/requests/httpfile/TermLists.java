package dev.heddle.requests.httpfile;

import dev.heddle.requests.httpfile.Term.ConstantValue;
import dev.heddle.requests.httpfile.Term.Dynamic;
import dev.heddle.requests.httpfile.Term.Encoded;
import dev.heddle.requests.httpfile.Term.Reference;
import dev.heddle.requests.httpfile.Term.Varying;
import dev.heddle.requests.httpfile.Term.Verbatim;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Functions on sequences of terms. */
final class TermLists {
    private static final Pattern REFERENCE = Pattern.compile("\\{\\{([^{}\\n]++)}}");

    private TermLists() {}

    /** Splits the text of a line into literals and references. */
    static List<Term> parse(FileLine line) {
        List<Term> terms = new ArrayList<>();
        Matcher reference = REFERENCE.matcher(line.text());
        int end = 0;
        while (reference.find()) {
            if (reference.start() > end) {
                terms.add(new Verbatim(line.text().substring(end, reference.start())));
            }
            terms.add(new Reference(reference.group(1).strip(), line));
            end = reference.end();
        }
        if (end < line.text().length()) {
            terms.add(new Verbatim(line.text().substring(end)));
        }
        return terms;
    }

    static boolean isConstant(List<Term> terms) {
        return terms.stream().allMatch(term -> term instanceof Verbatim || term instanceof ConstantValue);
    }

    /** Returns the text of linked terms, with the name in double braces for each value that is not constant. */
    static String show(List<Term> terms) {
        return show(terms, constant -> false);
    }

    /** Returns the same text as {@link #show(List)}, but also with names in place of the hidden constants. */
    static String show(List<Term> terms, Predicate<String> isHidden) {
        return terms.stream().map(term -> show(term, isHidden)).collect(Collectors.joining());
    }

    private static String show(Term term, Predicate<String> isHidden) {
        if (term instanceof Verbatim literal) {
            return literal.text();
        }
        if (term instanceof ConstantValue constant) {
            return isHidden.test(constant.text()) ? inBraces(constant.name()) : constant.text();
        }
        if (term instanceof Dynamic dynamic) {
            return inBraces(dynamic.name());
        }
        if (term instanceof Encoded encoded) {
            return inBraces("%" + encoded.name());
        }
        if (term instanceof Varying varying) {
            return inBraces(varying.name());
        }
        throw new IllegalStateException("a term has no name: " + term);
    }

    static String inBraces(String name) {
        return "{{" + name + "}}";
    }

    /** Returns the terms of a type at any depth, in order. */
    static <T extends Term> List<T> find(Class<T> type, List<Term> terms) {
        return leaves(terms, Integer.MAX_VALUE).filter(type::isInstance).map(type::cast).toList();
    }

    /** Returns the terms of a type at any depth, without those that only serve as a fallback. */
    static <T extends Term> List<T> findPreferred(Class<T> type, List<Term> terms) {
        return leaves(terms, 1).filter(type::isInstance).map(type::cast).toList();
    }

    private static Stream<Term> leaves(List<Term> terms, int maxAlternatives) {
        return terms.stream().flatMap(term -> {
            if (term instanceof Varying varying) {
                return varying.alternatives().stream().limit(maxAlternatives)
                        .flatMap(alternative -> leaves(alternative, maxAlternatives));
            }
            return term instanceof Encoded encoded ? leaves(encoded.value(), maxAlternatives) : Stream.of(term);
        });
    }
}
