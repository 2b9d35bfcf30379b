package dev.heddle.extensions.trials.outcome;

import dev.heddle.harness.support.random.Mix64;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Function;

/**
 * The test whether one consistent renaming of the new ids turns an outcome into a reference. That is graph isomorphism,
 * for which this uses color refinement (Weisfeiler and Leman, 1968). It never tells equal outcomes apart, and confuses
 * different ones only if they are perfectly regular, such as one ring of six records and two rings of three.
 */
final class IdRenaming {
    private static final String OF_PARENT = "(parent).";

    private final Masking masking;
    private final Observation reference;
    private final KeyLinks keysOfReference;
    private final Map<FieldPath, FieldPath> links;

    /** @param namespace the ids among which this one is renamed */
    private record Id(String namespace, String value) {}

    /**
     * A fact as a vertex of the graph.
     *
     * @param shape the source and the masked fields
     * @param ids the new ids, in the order of the fields
     */
    private record Vertex(Fact fact, int count, String shape, List<Id> ids) {}

    /** @param unlinked the fields that are known to refer to no key */
    IdRenaming(Masking masking, Set<FieldPath> unlinked, Observation reference) {
        this.masking = masking;
        this.reference = reference;
        keysOfReference = new KeyLinks(reference);
        links = keysOfReference.links();
        links.keySet().removeAll(unlinked);
    }

    /** Returns no difference if a renaming exists, and otherwise the difference under a likely one. */
    OutcomeDiff differenceOf(Observation actual) {
        Graph trial = new Graph(actual);
        Graph serial = new Graph(reference);
        boolean isRefined = true;
        while (isRefined && trial.colors().equals(serial.colors())) {
            isRefined = trial.refine();
            serial.refine();
        }
        if (trial.colors().equals(serial.colors())) {
            return OutcomeDiff.NONE;
        }
        Map<Fact, Integer> surplus = trial.renamed();
        serial.renamed().forEach((fact, count) -> surplus.merge(fact, -count, Integer::sum));
        return OutcomeDiff.of(surplus);
    }

    /** The facts of one outcome, which are connected by the ids that they share. */
    private final class Graph {
        private final KeyLinks keys;
        private final List<Vertex> vertices = new ArrayList<>();
        private Map<Id, Long> colorOfId = new HashMap<>();

        Graph(Observation outcome) {
            keys = new KeyLinks(outcome);
            outcome.counts().forEach((fact, count) -> {
                if (masking.compares(fact)) {
                    vertices.add(vertexOf(fact, count));
                }
            });
        }

        private Vertex vertexOf(Fact fact, int count) {
            List<Id> ids = new ArrayList<>();
            Fact shape = flattened(fact, id -> {
                ids.add(id);
                return IdsAndTimes.ID;
            });
            return new Vertex(fact, count, shape.source() + " " + shape.fields(), ids);
        }

        /** Returns a masked fact with the fields of its parents. */
        private Fact flattened(Fact fact, Function<Id, String> naming) {
            SortedMap<String, String> fields = new TreeMap<>();
            for (String field : fact.fields().keySet()) {
                AtomicInteger position = new AtomicInteger();
                fields.put(field, masking.masked(fact, field,
                        id -> nameOf(id, namespaceOf(fact, field, id, position.incrementAndGet()), naming)));
            }
            fact.parent().ifPresent(parent -> flattened(parent, naming).fields()
                    .forEach((field, value) -> fields.put(OF_PARENT + field, value)));
            return Fact.of(fact.source(), fields);
        }

        private String nameOf(Masking.NewId id, Optional<String> namespace, Function<Id, String> naming) {
            if (namespace.isPresent()) {
                return naming.apply(new Id(namespace.get(), id.value()));
            }
            return masking.isGiven(id.value()) ? id.value() : IdsAndTimes.ID;
        }

        /**
         * Returns the namespace of an id, or empty if it refers to an old record, and so is not renamed.
         *
         * @param position the 1-based position of the id within its value
         */
        private Optional<String> namespaceOf(Fact fact, String field, Masking.NewId id, int position) {
            if (id.form() == Masking.IdForm.RANDOM) {
                return Optional.of("");
            }
            FieldPath path = fact.pathOf(field);
            if (id.form() == Masking.IdForm.NUMBER) {
                FieldPath key = links.getOrDefault(path, path);
                if (keysOfReference.isKey(key)) {
                    return Optional.of(key.toString()).filter(any -> keys.numbersIn(key).contains(id.value()));
                }
                if (masking.isGiven(id.value()) && !IdsAndTimes.isKey(fact, field)) {
                    return Optional.empty();
                }
            }
            // An audit log has the ids of several tables in one column. Only equal records surely mean the same table.
            return Optional.of(path + " " + position + " " + masking.erased(fact).fields());
        }

        private long colorOf(Vertex vertex) {
            long color = vertex.shape.hashCode();
            for (Id id : vertex.ids) {
                color = Mix64.mix(color, colorOfId.getOrDefault(id, 0L));
            }
            return color;
        }

        /** Returns the number of facts of each color. */
        Map<Long, Integer> colors() {
            Map<Long, Integer> counts = new HashMap<>();
            vertices.forEach(vertex -> counts.merge(colorOf(vertex), vertex.count, Integer::sum));
            counts.values().removeIf(count -> count == 0);
            return counts;
        }

        /** Colors each id by the facts that have it. Returns true if that has told more ids apart. */
        boolean refine() {
            Map<Id, Long> refined = new HashMap<>();
            for (Vertex vertex : vertices) {
                long color = colorOf(vertex);
                for (int i = 0; i < vertex.ids.size(); i++) {
                    refined.merge(vertex.ids.get(i), vertex.count * Mix64.mix(color, i), Long::sum);
                }
            }
            boolean hasMoreColors = Set.copyOf(refined.values()).size() > Set.copyOf(colorOfId.values()).size();
            colorOfId = refined;
            return hasMoreColors;
        }

        /** Returns the facts with their ids numbered from 1, in an order that equal records have in both outcomes. */
        Map<Fact, Integer> renamed() {
            Comparator<Vertex> ownersFirst = Comparator.comparing(vertex -> vertex.fact.fields().keySet().stream()
                    .noneMatch(field -> IdsAndTimes.isKey(vertex.fact, field)));
            Map<String, List<Id>> named = new HashMap<>();
            Function<Id, String> naming = id -> {
                List<Id> earlier = named.computeIfAbsent(id.namespace, first -> new ArrayList<>());
                if (!earlier.contains(id)) {
                    earlier.add(id);
                }
                return "<new id " + (earlier.indexOf(id) + 1) + ">";
            };
            Map<Fact, Integer> facts = new LinkedHashMap<>();
            vertices.stream().sorted(ownersFirst.thenComparing(vertex -> vertex.fact.source())
                    .thenComparing(Vertex::shape))
                    .forEach(vertex -> facts.merge(flattened(vertex.fact, naming), vertex.count, Integer::sum));
            return facts;
        }
    }
}
