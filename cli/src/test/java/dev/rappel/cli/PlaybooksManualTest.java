package dev.rappel.cli;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.cli.session.PlaybookDescription;
import dev.rappel.cli.session.ShippedFiles;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/** Generates the manual's table of the etcd playbooks from what {@code rappel playbooks NAME} prints. */
final class PlaybooksManualTest {
    private static final ShippedFiles SHIPPED = new ShippedFiles(Optional.of(ManualTest.TOP));
    private static final Pattern TABLE = Pattern.compile("(?m)^\\| playbook \\| what it does \\|\\n(\\|.*\\n)+");

    @Test
    void the_table_matches_the_playbooks() throws Exception {
        StringBuilder table = new StringBuilder("| playbook | what it does |\n| --- | --- |\n");
        for (ShippedFiles.Item item : SHIPPED.playbooks()) {
            PlaybookDescription playbook = PlaybookDescription.of(item);
            assertThat(playbook.header())
                    .as("the example of %s", item.name())
                    .anyMatch(line -> line.contains("rappel "));
            if (playbook.purpose().contains("etcd") || item.name().startsWith("etcd")) {
                table.append("| [`%s.yml`](../%s) | %s |\n"
                        .formatted(item.name(), playbook.manual().orElseThrow(), playbook.purpose()));
            }
        }
        Path page = ManualTest.TOP.resolve("docs/reference/etcd.md");
        if (Boolean.getBoolean("golden.update")) {
            Path _ = Files.writeString(
                    page,
                    TABLE.matcher(Files.readString(page)).replaceFirst(Matcher.quoteReplacement(table.toString())));
        }

        assertThat(Files.readString(page))
                .as("-Dgolden.update=true regenerates the table")
                .contains(table + "\n");
    }

    @Test
    void a_description_has_the_defaults_of_imported_playbooks() throws Exception {
        PlaybookDescription back = PlaybookDescription.of(new ShippedFiles.Item(
                "back", SHIPPED.playbook("etcd-downgrade-cancel").orElseThrow()));

        assertThat(back.lines())
                .contains(
                        "  etcd_backups: backups", "  etcd_snapshot_first: true  # false: go back without a snapshot");
    }
}
