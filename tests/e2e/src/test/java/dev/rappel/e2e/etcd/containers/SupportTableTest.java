package dev.rappel.e2e.etcd.containers;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** {@link ContainedAdviceScenario} holds the cells against the refusals. */
final class SupportTableTest {

    @Test
    void the_page_names_every_shipped_playbook() throws Exception {
        try (Stream<Path> files = Files.list(Path.of("../../playbooks"))) {
            assertThat(SupportTable.text())
                    .contains(files.map(file -> file.getFileName().toString())
                            .filter(name -> name.endsWith(".yml"))
                            .map(name -> "`" + name.replace(".yml", "") + "`")
                            .toList());
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_cell_is_a_yes_or_has_an_alternative(SupportTable.Column column) throws Exception {
        assertThat(SupportTable.cells(column))
                .isNotEmpty()
                .allMatch(cell -> cell.text().startsWith("yes") || cell.isRefused());
    }
}
