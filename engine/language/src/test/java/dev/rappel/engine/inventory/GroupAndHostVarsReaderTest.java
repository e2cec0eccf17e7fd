package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.value.Value;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** As projects of Ansible's often lie: inventories, playbooks and variables in one folder. */
final class GroupAndHostVarsReaderTest {
    @TempDir
    private Path directory;

    private final DiagnosticCollector problems = new DiagnosticCollector();

    @BeforeEach
    void hosts() throws IOException {
        Files.writeString(directory.resolve("one.ini"), "web1\n");
        Files.writeString(directory.resolve("two.ini"), "web2\n");
        Files.createDirectory(directory.resolve("group_vars"));
    }

    private Inventory read() {
        return InventoryReader.read(
                        List.of(
                                directory.resolve("one.ini").toString(),
                                directory.resolve("two.ini").toString()),
                        problems)
                .withPlaybookVars(directory.resolve("."), problems);
    }

    @Test
    void an_error_in_it_is_reported_once() throws IOException {
        Files.writeString(directory.resolve("group_vars/all.yml"), "$ANSIBLE_VAULT;1.1;AES256\n62\n");
        read();
        assertThat(problems.sorted()).extracting(Diagnostic::code).containsExactly(InventoryErrorCode.ENCRYPTED);
    }

    @Test
    void its_variables_are_loaded() throws IOException {
        Files.writeString(directory.resolve("group_vars/all.yml"), "port: 80\n");
        Inventory inventory = read();
        assertThat(inventory.hosts())
                .extracting(host -> inventory.vars(host).value("port").orElseThrow())
                .containsExactly(new Value.Int(80), new Value.Int(80));
    }
}
