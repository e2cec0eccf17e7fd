package dev.rappel.cli.command;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Many edits of one file do not multiply its size in a plan or a journal. */
@Tag("full")
final class EditGrowthTest {
    private static final String PASSWORD = "correct-horse-battery";

    private static final String ORIGINAL = IntStream.range(0, 2500)
            .mapToObj(i -> "an old line of the file, number " + i + "\n")
            .collect(Collectors.joining("", "password = " + PASSWORD + "\n", ""));

    @TempDir
    Path directory;

    @ParameterizedTest
    @ValueSource(strings = {"", "--ansible"})
    void a_saved_plan_is_applied_and_undone(String language) throws Exception {
        LocalSite site = LocalSite.in(directory);
        site.write("file", ORIGINAL);
        site.write("site.yml", """
                - hosts: one
                  gather_facts: false
                  tasks:
                    - lineinfile: {path: @/file, line: "added {{ item }}"}
                      loop: [1, 2]
                    - blockinfile: {path: @/file, block: a block, insertbefore: BOF}
                    - replace: {path: @/file, regexp: 'number (7|2000)$', replace: replaced}
                """.replace("@/file", "'@/file'"));

        var _ = site.rappel("plan @/site.yml -i @/hosts.ini --out @/plan.json " + language);
        assertThat(site.read("plan.json")).doesNotContain(PASSWORD).hasSizeLessThan(ORIGINAL.length() * 3 / 2);

        String applied = site.rappel("run @/plan.json -y").text();
        assertThat(site.read("file")).as(applied).contains("added 2", "a block", "replaced");
        Path journal;
        try (Stream<Path> files = Files.walk(directory)) {
            journal = files.filter(file -> file.endsWith("journal.jsonl"))
                    .findFirst()
                    .orElseThrow();
        }
        assertThat(Files.size(journal)).isLessThan(ORIGINAL.length() * 3L);

        String undone = site.rappel("undo -y " + journal.getName(journal.getNameCount() - 2))
                .text();
        assertThat(site.read("file")).as(undone).isEqualTo(ORIGINAL);
    }
}
