package dev.rappel.e2e.etcd.installations;

import dev.rappel.shards.Seed;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** A value for each {@link Trait}. */
record Traits(Map<Trait, String> values) {
    private static final int CANDIDATES = 2_000;

    static Traits plain() {
        return choose(trait -> trait.choices().getFirst());
    }

    private static Traits choose(Function<Trait, String> choice) {
        Map<Trait, String> values = new EnumMap<>(Trait.class);
        Stream.of(Trait.values()).forEach(trait -> values.put(trait, choice.apply(trait)));
        return new Traits(values);
    }

    /** Returns combinations in which every possible pair of values occurs, those with the most new pairs first. */
    static List<Traits> pairwise(long seed) {
        SplittableRandom random = new SplittableRandom(seed);
        Set<List<String>> missing = allPairs();
        List<Traits> chosen = new ArrayList<>();
        while (!missing.isEmpty()) {
            Traits best = Stream.generate(() -> choose(trait ->
                            trait.choices().get(random.nextInt(trait.choices().size()))))
                    .filter(Traits::isPossible)
                    .limit(CANDIDATES)
                    .map(candidate -> Map.entry(
                            candidate,
                            candidate.pairs().stream().filter(missing::contains).count()))
                    .max(Map.Entry.comparingByValue())
                    .orElseThrow()
                    .getKey();
            if (missing.removeAll(best.pairs())) {
                chosen.add(best);
            }
        }
        return chosen;
    }

    /** Returns the combinations of this run's seed. {@code -Dinstallations=0,5} selects some by their position. */
    static List<Named<Traits>> selected() {
        List<Traits> all = pairwise(Seed.value());
        List<String> selected =
                List.of(System.getProperty("installations", "all").split(","));
        return IntStream.range(0, all.size())
                .filter(position -> selected.contains("all") || selected.contains(String.valueOf(position)))
                .mapToObj(position -> Named.of(position + ": " + all.get(position), all.get(position)))
                .toList();
    }

    static Set<List<String>> allPairs() {
        Set<List<String>> pairs = new HashSet<>();
        Traits base = plain().with(Trait.NEIGHBOUR, "gateway");
        for (Trait one : Trait.values()) {
            for (Trait other : Trait.values()) {
                one.choices().stream()
                        .flatMap(first -> other.choices().stream()
                                .map(second -> base.with(one, first).with(other, second)))
                        .filter(Traits::isPossible)
                        .forEach(traits -> pairs.addAll(traits.pairs()));
            }
        }
        return pairs;
    }

    Set<List<String>> pairs() {
        List<String> words = values.entrySet().stream().map(Object::toString).toList();
        return IntStream.range(0, words.size())
                .boxed()
                .flatMap(first -> words.stream().skip(first + 1L).map(second -> List.of(words.get(first), second)))
                .collect(Collectors.toSet());
    }

    boolean isPossible() {
        return !(has(Trait.BINARIES, "shared") && has(Trait.NEIGHBOUR, "none"));
    }

    String get(Trait trait) {
        return Objects.requireNonNull(values.get(trait));
    }

    boolean has(Trait trait, String value) {
        return get(trait).equals(value);
    }

    Traits with(Trait changed, String value) {
        return choose(trait -> trait == changed ? value : get(trait));
    }

    /** Names the values that are not the plainest. */
    @Override
    public String toString() {
        return Stream.of(Trait.values())
                .filter(trait -> !has(trait, trait.choices().getFirst()))
                .map(trait -> trait.name().toLowerCase(Locale.ROOT) + "=" + get(trait))
                .collect(Collectors.joining(" "));
    }
}
