package dev.rappel.engine.plan.saved;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.secret.DigestKey;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * Compares the local files of a saved plan with those of a new one. A file may be in another directory, as in another
 * checkout or another installation of Rappel: it is paired with the saved one whose path ends most like its own.
 */
final class FileDifference {
    /** @param path as both plans store it, with secrets masked */
    private record Entry(String path, Plan.FileHash hash) {
        List<String> namesFromEnd() {
            return List.of(path.split("/", -1)).reversed().stream()
                    .dropWhile(String::isEmpty)
                    .toList();
        }
    }

    private record Pair(Entry saved, Entry now, int commonNames) {}

    private final DigestKey key;
    private final Set<Entry> unused;
    private final Set<Entry> added;
    private final List<String> lines = new ArrayList<>();
    private final List<String> edited = new ArrayList<>();

    /** @param masking masks the paths of both plans alike */
    FileDifference(Plan saved, Plan now, UnaryOperator<String> masking, DigestKey key) {
        this.key = key;
        this.unused = entries(saved, masking);
        this.added = entries(now, masking);
    }

    private static Set<Entry> entries(Plan plan, UnaryOperator<String> masking) {
        return plan.files().stream()
                .map(file -> new Entry(masking.apply(file.path()), file))
                .collect(Collectors.toCollection(LinkedHashSet::new));
    }

    /**
     * Returns one line for each difference.
     *
     * @param mayDiffer selects the files that are not compared
     * @param mayBeAdded selects those that the saved plan need not have
     * @param mayBeUnused selects those that the new plan need not have
     */
    List<String> find(
            Predicate<Plan.FileHash> mayDiffer,
            Predicate<Plan.FileHash> mayBeAdded,
            Predicate<Plan.FileHash> mayBeUnused) {
        pairBy(Entry::path, mayDiffer);
        pairBy(entry -> entry.namesFromEnd().stream().findFirst().orElse(""), mayDiffer);
        added.stream()
                .filter(file -> !mayDiffer.or(mayBeAdded).test(file.hash()))
                .forEach(file -> lines.add(file.path() + " was not in use when the plan was created"));
        unused.stream()
                .filter(file -> !mayDiffer.or(mayBeUnused).test(file.hash()))
                .forEach(file -> lines.add(file.path() + " is no longer used"));
        return lines;
    }

    /** Returns the paths of the files whose content has changed. */
    List<String> edited() {
        var _ = find(_ -> false, _ -> true, _ -> true);
        return List.copyOf(edited);
    }

    private void pairBy(Function<Entry, String> name, Predicate<Plan.FileHash> mayDiffer) {
        Map<String, List<Entry>> byName = unused.stream().collect(Collectors.groupingBy(name));
        List<Pair> pairs = added.stream()
                .flatMap(now -> byName.getOrDefault(name.apply(now), List.of()).stream()
                        .map(saved -> new Pair(saved, now, commonNames(saved, now))))
                .sorted(Comparator.comparingInt((Pair pair) -> -pair.commonNames())
                        .thenComparing(pair -> !pair.saved()
                                .hash()
                                .sha256()
                                .equals(pair.now().hash().sha256())))
                .toList();
        for (Pair pair : pairs) {
            if (unused.contains(pair.saved()) && added.remove(pair.now())) {
                unused.remove(pair.saved());
                if (!mayDiffer.test(pair.now().hash())
                        && !hasSameContent(pair.saved().hash(), pair.now().hash())) {
                    edited.add(pair.now().path());
                    lines.add(pair.now().path() + " has changed");
                }
            }
        }
    }

    private static int commonNames(Entry one, Entry other) {
        List<String> first = one.namesFromEnd();
        List<String> second = other.namesFromEnd();
        return (int) IntStream.range(0, Math.min(first.size(), second.size()))
                .takeWhile(i -> first.get(i).equals(second.get(i)))
                .count();
    }

    private boolean hasSameContent(Plan.FileHash saved, Plan.FileHash now) {
        return saved.secret()
                .map(digest -> SecretDigests.matches(digest, now, key))
                .orElseGet(() -> saved.sha256().equals(now.sha256()));
    }
}
