package dev.rappel.engine.ssh;

import dev.rappel.engine.module.Script;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Objects;

/** The script whose output is equal for all connections to one machine. */
final class MachineIdScript {
    static final Script SCRIPT = Script.of(text(), Duration.ofSeconds(30)).withImpact(Script.Impact.NONE);

    private MachineIdScript() {}

    private static String text() {
        try (InputStream in = MachineIdScript.class.getResourceAsStream("machine-id.sh")) {
            return new String(Objects.requireNonNull(in).readAllBytes(), StandardCharsets.UTF_8);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }
}
