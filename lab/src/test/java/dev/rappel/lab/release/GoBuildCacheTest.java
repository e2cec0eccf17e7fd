package dev.rappel.lab.release;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.lab.process.ProgressListener;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class GoBuildCacheTest {
    private final GoBuildCache cache = new GoBuildCache();

    @TempDir
    private Path directory = Path.of("");

    @Test
    void a_waiting_build_inherits_the_caches_and_a_later_one_starts_empty() throws Exception {
        var first = build("first", "touch first/std; until [ -e proceed ]; do sleep 0.05; done");
        Thread.ofPlatform().start(first);
        while (!first.isDone() && !Files.exists(directory.resolve("first/std"))) {
            Thread.sleep(10);
        }
        var second = build("second", "ls second");
        Thread waiting = Thread.ofPlatform().start(second);
        while (waiting.isAlive() && waiting.getState() != Thread.State.WAITING) {
            Thread.sleep(10);
        }
        Files.createFile(directory.resolve("proceed"));

        assertThat(first.get().ok()).isTrue();
        assertThat(second.get().out()).isEqualTo("std\n");
        var later = build("later", "ls later");
        later.run();
        assertThat(later.get().out()).isEmpty();
    }

    private FutureTask<LocalCommand.Result> build(String caches, String script) {
        LocalCommand command = LocalCommand.of("sh", "-c", script).in(directory);
        ProgressListener.Step step = ProgressListener.NO_OP.start(caches);
        return new FutureTask<>(() -> cache.run(command, directory.resolve(caches), step));
    }
}
