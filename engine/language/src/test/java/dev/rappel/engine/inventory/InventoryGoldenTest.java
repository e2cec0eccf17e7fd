package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.Golden;
import dev.rappel.engine.inventory.config.AnsibleConfigReader;
import dev.rappel.engine.inventory.connection.ConnectionSettings;
import dev.rappel.engine.inventory.connection.ConnectionSettingsCheck;
import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.pattern.HostPattern;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.CodeExplanations;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.DiagnosticPrinter;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.text.TerminalCapabilities;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every mistake that an inventory or a pattern can have is explained in exactly these words. */
final class InventoryGoldenTest {
    private static final Path ROOT = Path.of("src/test/resources/golden/inventory");

    private static String printed(DiagnosticCollector problems) {
        return new DiagnosticPrinter(TerminalCapabilities.PLAIN)
                .print(problems.sorted())
                .replace(ROOT + "/", "");
    }

    @TestFactory
    Stream<DynamicTest> each_broken_inventory_is_explained() throws IOException {
        return Stream.of(".ini", ".yml", ".toml")
                .flatMap(InventoryGoldenTest::inputs)
                .filter(f -> !f.getFileName().toString().equals("connection.yml"))
                .map(f -> DynamicTest.dynamicTest(f.getFileName().toString(), () -> inventory(f)));
    }

    private static Stream<Path> inputs(String ending) {
        try {
            return Golden.inputs("inventory", ending).stream();
        } catch (IOException e) {
            throw new java.io.UncheckedIOException(e);
        }
    }

    private static void inventory(Path file) throws IOException {
        DiagnosticCollector problems = new DiagnosticCollector();
        InventoryReader.read(List.of(file.toString()), problems);
        assertThat(problems.isEmpty()).as(file.toString()).isFalse();
        String text = printed(problems);
        assertThat(text).doesNotContain("s3cret", "hunter2", "unclosed secret");
        Golden.check("inventory/" + file.getFileName() + ".txt", text);
    }

    @Test
    void each_wrong_connection_is_explained() throws IOException {
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory =
                InventoryReader.read(List.of(ROOT.resolve("connection.yml").toString()), problems);
        inventory.hosts().forEach(host -> ConnectionSettings.of(host, inventory.vars(host), problems));
        assertThat(printed(problems)).doesNotContain("hunter2");
        Golden.check("inventory/connection.yml.txt", printed(problems));
    }

    @Test
    void each_wrong_pattern_is_explained() throws IOException {
        Inventory inventory = InventoryReader.read(new SourceText("hosts", """
            [web]
            w1
            w2
            w3
            [empty]
            [db]
            db1
            aaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaaab
            """), new DiagnosticCollector());
        StringBuilder text = new StringBuilder();
        for (String line : Files.readString(ROOT.resolve("pattern.pattern")).split("\n", -1)) {
            DiagnosticCollector problems = new DiagnosticCollector();
            HostPattern.parse(line, problems).ifPresent(p -> p.select(inventory, problems));
            text.append("===== ").append(line).append('\n').append(printed(problems));
        }
        Golden.check("inventory/pattern.pattern.txt", text.toString());
    }

    @Test
    void wrong_files_beside_an_inventory_are_explained(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("hosts"), "[web]\nw1\n");
        Files.createDirectories(directory.resolve("host_vars/w1"));
        Files.createDirectories(directory.resolve("group_vars"));
        Files.writeString(directory.resolve("host_vars/w1/a.yml"), "- x\n");
        Files.writeString(directory.resolve("host_vars/w1.yml"), "a: 1\n");
        Files.writeString(directory.resolve("group_vars/web.yml"), "text only\n");
        Files.writeString(directory.resolve("group_vars/web.yaml"), "b: 1\n");
        Files.writeString(directory.resolve("group_vars/all"), "$ANSIBLE_VAULT;1.1;AES256\n00\n");
        DiagnosticCollector problems = new DiagnosticCollector();
        InventoryReader.read(List.of(directory.resolve("hosts").toString()), problems);
        Golden.check("inventory/vars-files.txt", printed(problems).replace(directory.toString(), "inv"));
    }

    @Test
    void connection_settings_in_ansible_cfg_give_a_warning(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("ansible.cfg"), """
            [defaults]
            remote_user = ops
            private_key_file=~/.ssh/ops
            host_key_checking = False
            [ssh_connection]
            ssh_args = -o ControlMaster=auto -o ControlPersist=60s
            """);
        DiagnosticCollector problems = new DiagnosticCollector();
        Inventory inventory = InventoryReader.read(
                new SourceText("hosts", "h1 ansible_ssh_private_key_file=~/.ssh/other\nh2\n"), problems);
        ConnectionSettingsCheck check = new ConnectionSettingsCheck(directory);
        inventory.hosts().forEach(host -> check.used(host, inventory.vars(host)));
        check.report(problems);
        Golden.check("inventory/ansible-config.txt", printed(problems).replace(directory.toString(), "inv"));
    }

    @Test
    void unsupported_settings_in_ansible_cfg_are_refused(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(
                directory.resolve("ansible.cfg"), "[defaults]\nhash_behaviour = blend\nhost_key_checking = no\n");
        DiagnosticCollector problems = new DiagnosticCollector();
        new AnsibleConfigReader(Map.of(), directory, problems).read(Optional.of(file));
        Golden.check("inventory/ansible-config-refused.txt", printed(problems).replace(directory.toString(), "inv"));
    }

    @Test
    void wrong_sources_are_explained(@TempDir Path directory) throws IOException {
        Files.writeString(directory.resolve("hosts.yml"), "all:\n");
        Files.createDirectories(directory.resolve("empty"));
        Files.writeString(directory.resolve("empty/x.cfg"), "h1\n");
        Files.writeString(directory.resolve("limit"), "# nobody\n\n");
        DiagnosticCollector problems = new DiagnosticCollector();
        String at = directory + "/";
        InventoryReader.read(List.of(at + "host.yml", at + "empty", at + "hosts.yml", "h[3:1],"), problems);
        HostLimit.parse("@" + at + "limit", problems);
        HostLimit.parse("@" + at + "nolimit", problems);
        Golden.check("inventory/sources.txt", printed(problems).replace(directory.toString(), "inv"));
    }

    @ParameterizedTest
    @EnumSource
    void each_code_has_an_explanation(InventoryErrorCode code) {
        assertThat(CodeExplanations.of(code.id())).as(code.id()).isPresent();
    }

    @Test
    void each_code_has_an_example_here() throws IOException {
        StringBuilder all = new StringBuilder();
        try (Stream<Path> files = Files.list(ROOT)) {
            for (Path file : files.filter(f -> f.toString().endsWith(".txt")).toList()) {
                all.append(Files.readString(file));
            }
        }
        for (InventoryErrorCode code : InventoryErrorCode.values()) {
            assertThat(all).contains("[" + code.id() + "]");
        }
    }
}
