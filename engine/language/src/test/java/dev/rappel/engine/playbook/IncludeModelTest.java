package dev.rappel.engine.playbook;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.playbook.model.Playbook;
import dev.rappel.engine.playbook.model.PlaybookErrorCode;
import dev.rappel.engine.playbook.read.PlaybookContext;
import dev.rappel.engine.playbook.read.PlaybookReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files that include each other, against a model that walks the graph. */
final class IncludeModelTest {
    private static final int FILES = 5;

    @Test
    void detects_cycles_and_counts_tasks(@TempDir Path directory) throws IOException {
        long seed = System.nanoTime();
        Random random = new Random(seed);
        for (int round = 0; round < 150; round++) {
            List<List<Integer>> includes = new ArrayList<>();
            for (int file = 0; file < FILES; file++) {
                List<Integer> of = new ArrayList<>();
                for (int other = 0; other < FILES; other++) {
                    if (random.nextInt(5) == 0) {
                        of.add(other);
                    }
                }
                includes.add(of);
                write(directory, file, of);
            }
            Files.writeString(directory.resolve("site.yml"), "- hosts: all\n  tasks:\n    - include_tasks: t0.yml\n");
            DiagnosticCollector problems = new DiagnosticCollector();
            Playbook playbook = new PlaybookReader(PlaybookContext.of(SampleModules.ALL), problems)
                    .read(directory.resolve("site.yml"))
                    .orElseThrow();
            String as = "seed " + seed + ": " + includes;
            boolean circle = isCircular(0, new HashSet<>(), includes);
            List<String> codes = problems.sorted().stream()
                    .filter(d -> d.severity() == Diagnostic.Severity.ERROR)
                    .map(d -> d.code().id())
                    .distinct()
                    .toList();
            assertThat(codes).as(as).isEqualTo(circle ? List.of(PlaybookErrorCode.INCLUDE_CYCLE.id()) : List.of());
            if (!circle) {
                assertThat(playbook.taskCount()).as(as).isEqualTo(count(0, includes));
            }
        }
    }

    private static void write(Path directory, int file, List<Integer> includes) throws IOException {
        StringBuilder text = new StringBuilder("- run: id\n");
        includes.forEach(i -> text.append("- include_tasks: t").append(i).append(".yml\n"));
        Files.writeString(directory.resolve("t" + file + ".yml"), text);
    }

    private static boolean isCircular(int file, Set<Integer> open, List<List<Integer>> includes) {
        if (!open.add(file)) {
            return true;
        }
        boolean circular = includes.get(file).stream().anyMatch(i -> isCircular(i, open, includes));
        open.remove(file);
        return circular;
    }

    private static int count(int file, List<List<Integer>> includes) {
        return 1 + includes.get(file).stream().mapToInt(i -> count(i, includes)).sum();
    }
}
