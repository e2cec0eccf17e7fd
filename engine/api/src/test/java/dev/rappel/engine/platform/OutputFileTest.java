package dev.rappel.engine.platform;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.io.FileOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class OutputFileTest {
    private static final byte[] NEW = "new".getBytes(StandardCharsets.UTF_8);

    @TempDir
    private Path directory;

    private Path node(String... type) throws Exception {
        Path node = directory.resolve("node");
        List<String> command = new ArrayList<>(List.of("mknod", node.toString()));
        command.addAll(List.of(type));
        assumeTrue(new ProcessBuilder(command).start().waitFor() == 0, "creating a device needs root");
        return node;
    }

    @Test
    void a_chain_of_links_keeps_pointing_to_the_file_even_if_that_is_missing() throws IOException {
        Path inner = Files.createSymbolicLink(
                Files.createDirectory(directory.resolve("sub")).resolve("inner"), Path.of("../file"));
        Path outer = Files.createSymbolicLink(directory.resolve("outer"), Path.of("sub/inner"));

        OutputFile.of(outer).overwrite(new byte[9], AtomicFile.PRIVATE);
        OutputFile.of(outer).replace(NEW, AtomicFile.PUBLIC);

        assertThat(List.of(inner, outer)).allMatch(Files::isSymbolicLink);
        assertThat(directory.resolve("file")).hasContent("new");
    }

    @Test
    void a_loop_of_links_is_refused() throws IOException {
        Path loop = Files.createSymbolicLink(directory.resolve("loop"), Path.of("loop"));

        assertThatThrownBy(() -> OutputFile.of(loop)).hasMessageContaining("symbolic links");
    }

    @Test
    @Tag("shell")
    void a_character_device_is_written_to() throws Exception {
        Path device = node("c", "1", "3");

        OutputFile.of(Files.createSymbolicLink(directory.resolve("link"), device))
                .replace(NEW, AtomicFile.PUBLIC);

        assertThat(Files.isRegularFile(device)).isFalse();
        assertThat(directory.toFile().list()).containsExactlyInAnyOrder("node", "link");
    }

    @Test
    @Tag("shell")
    void a_block_device_is_refused() throws Exception {
        Path device = node("b", "0", "0");

        assertThatThrownBy(() -> OutputFile.of(device)).hasMessageContaining("it is a block device");
    }

    @Test
    @Tag("shell")
    void a_pipe_gets_the_content() throws Exception {
        Path pipe = node("p");
        Process reader = new ProcessBuilder("cat", pipe.toString()).start();

        OutputFile.of(pipe).replace(NEW, AtomicFile.PUBLIC);

        assertThat(reader.getInputStream()).hasContent("new");
        assertThat(Files.isRegularFile(pipe)).isFalse();
    }

    @Test
    @Tag("full")
    void a_pipe_without_a_reader_is_refused() throws Exception {
        OutputFile pipe = OutputFile.of(node("p"));

        assertThatThrownBy(() -> pipe.replace(NEW, AtomicFile.PUBLIC)).hasMessageContaining("no process is reading");
    }

    @Test
    void an_open_file_is_appended_to_only_if_its_descriptor_is_writable() throws IOException {
        Path log = Files.writeString(directory.resolve("log"), "old ");
        try (InputStream _ = Files.newInputStream(log)) {
            assertThatThrownBy(() -> OutputFile.of(descriptorOf(log))).hasMessageContaining("not open for writing");
        }
        try (OutputStream _ = new FileOutputStream(log.toFile(), true)) {
            OutputFile.of(descriptorOf(log)).replace(NEW, AtomicFile.PUBLIC);
        }
        assertThat(log).hasContent("old new");
    }

    private static Path descriptorOf(Path file) throws IOException {
        try (Stream<Path> descriptors = Files.list(Path.of("/dev/fd"))) {
            return descriptors
                    .filter(descriptor -> isSame(descriptor, file))
                    .findFirst()
                    .orElseThrow();
        }
    }

    private static boolean isSame(Path descriptor, Path file) {
        try {
            return Files.isSameFile(descriptor, file);
        } catch (IOException closedMeanwhile) {
            return false;
        }
    }
}
