package dev.rappel.engine.inventory;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.pattern.HostLimit;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.Diagnostic;
import dev.rappel.engine.text.DiagnosticCollector;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FileNamesTest {
    @TempDir
    private Path directory;

    private final DiagnosticCollector problems = new DiagnosticCollector();

    @Test
    @Tag("shell")
    void an_undecodable_file_name_is_reported() throws Exception {
        Path hosts = Files.writeString(directory.resolve("hosts"), "web1\n");
        Path variables = Files.createDirectory(directory.resolve("host_vars"));
        Process touch = new ProcessBuilder("sh", "-c", ": >\"$(printf 'web\\377.yml')\"")
                .directory(variables.toFile())
                .start();
        assertThat(touch.waitFor()).isZero();
        InventoryReader.read(List.of(hosts.toString()), problems);
        assertThat(problems.sorted())
                .extracting(Diagnostic::title)
                .singleElement()
                .asString()
                .startsWith("cannot decode the file name `");
    }

    @Test
    void an_invalid_path_does_not_crash() {
        InventoryReader.read(List.of("a\0b", "", " "), problems);
        assertThat(problems.sorted()).extracting(Diagnostic::code).containsOnly(InventoryErrorCode.NOT_FOUND);
        assertThat(HostLimit.parse("@a\0b", problems)).isEmpty();
    }

    @Test
    void an_upper_case_yaml_extension_is_recognised() throws Exception {
        Path hosts = Files.writeString(directory.resolve("HOSTS.YML"), "all: {hosts: {web1: {}}}\n");
        Inventory inventory = InventoryReader.read(List.of(hosts.toString()), problems);
        assertThat(problems.sorted()).isEmpty();
        assertThat(inventory.host("web1")).isPresent();
    }
}
