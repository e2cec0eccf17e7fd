package dev.rappel.engine.text;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.secret.KnownSecrets;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.NoSuchFileException;
import java.util.List;
import org.junit.jupiter.api.Test;

final class FailureTest {
    private enum Sample implements Failure.Reason {
        INNER,
        OUTER
    }

    private final Failure inner = Failure.of(Failure.Kind.FAILED, "no read").reason(Sample.INNER);

    @Test
    void the_reason_is_unknown_until_somebody_sets_it() {
        assertThat(Failure.of(Failure.Kind.FAILED, "no read")
                        .cause(new IOException())
                        .reason())
                .isEqualTo(Failure.Reason.UNKNOWN);
    }

    @Test
    void the_reason_survives_rewording_and_masking() {
        KnownSecrets secrets = new KnownSecrets();
        secrets.add("hunter2");
        Failure masked = secrets.mask(
                inner.why("hunter2").help("retry").evidence(List.of("line")).cause(new IOException()));
        assertThat(masked.getMessage()).doesNotContain("hunter2");
        assertThat(masked.reason()).isEqualTo(Sample.INNER);
    }

    @Test
    void a_wrapper_inherits_the_reason_unless_it_has_its_own() {
        Failure outer = Failure.of(Failure.Kind.REFUSED, "no restart");
        assertThat(outer.cause(inner).reason()).isEqualTo(Sample.INNER);
        assertThat(outer.reason(Sample.OUTER).cause(inner).reason()).isEqualTo(Sample.OUTER);
    }

    @Test
    void a_file_error_is_explained_without_its_java_type() {
        Failure failure = Failure.of(Failure.Kind.REFUSED, "cannot read a");

        assertThat(failure.because(new NoSuchFileException("a")).why()).isEqualTo("a does not exist");
        assertThat(failure.because(new AccessDeniedException("a")).why()).isEqualTo("a: permission denied");
        assertThat(failure.because(new IOException("Broken pipe")).why()).isEqualTo("Broken pipe");
    }
}
