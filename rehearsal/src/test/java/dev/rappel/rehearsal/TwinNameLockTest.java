package dev.rappel.rehearsal;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.text.Failure;
import dev.rappel.lab.process.CacheDirectory;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class TwinNameLockTest {
    @Test
    void a_second_rehearsal_is_refused_without_advice_to_remove_the_twin(@TempDir Path directory) throws Exception {
        CacheDirectory cache = new CacheDirectory(directory);
        try (var _ = TwinNameLock.acquire(cache, "rehearsal");
                var _ = TwinNameLock.acquire(cache, "other")) {
            assertThatThrownBy(() -> TwinNameLock.acquire(cache, "rehearsal"))
                    .isInstanceOfSatisfying(Failure.class, failure -> {
                        assertThat(failure.kind()).isEqualTo(Failure.Kind.REFUSED);
                        assertThat(failure.help()).contains("--name").doesNotContain("lab down");
                    });
        }
        TwinNameLock.acquire(cache, "rehearsal").close();
    }
}
