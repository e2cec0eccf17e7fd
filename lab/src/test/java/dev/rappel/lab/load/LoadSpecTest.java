package dev.rappel.lab.load;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

import dev.rappel.engine.text.Failure;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class LoadSpecTest {
    private static final LoadSpec GOOD = LoadSpec.of(List.of(URI.create("http://127.0.0.1:2379")));
    private static final LoadSpec SECURE = LoadSpec.of(List.of(URI.create("https://127.0.0.1:2379")));
    private static final ClientPemFiles TLS = new ClientPemFiles(Path.of("ca.crt"), Optional.empty());

    @Test
    void the_defaults_are_good_and_two_runs_never_share_a_prefix() {
        assertThatCode(GOOD::check).doesNotThrowAnyException();
        assertThatCode(SECURE.tls(TLS)::check).doesNotThrowAnyException();
        assertThat(LoadSpec.of(GOOD.endpoints()).prefix()).isNotEqualTo(GOOD.prefix());
        assertThat(GOOD.perSecond(100).keepKeys(true).prefix()).isEqualTo(GOOD.prefix());
    }

    @Test
    void what_is_out_of_range_is_refused_with_a_reason_and_a_way_out() {
        refused(LoadSpec.of(List.of()), "no endpoint was given");
        refused(
                LoadSpec.of(
                        List.of(GOOD.endpoints().getFirst(), GOOD.endpoints().getFirst())),
                "listed twice");
        refused(LoadSpec.of(List.of(URI.create("127.0.0.1"))), "is not a valid endpoint");
        refused(LoadSpec.of(List.of(URI.create("tcp://127.0.0.1:1"))), "is not a valid endpoint");
        refused(SECURE, "requires TLS");
        refused(GOOD.tls(TLS), "is not https");
        refused(GOOD.threads(0, 1), "writers: 0 is too low");
        refused(GOOD.threads(1, -1), "readers: -1 is too low");
        refused(GOOD.perSecond(0), "calls per second: 0 is too low");
        refused(GOOD.readsPerSecond(0), "reads per second: 0 is too low");
        refused(GOOD.leases(-1), "leases: -1 is too low");
        refused(GOOD.watches(101), "watches: 101 is too high");
        refused(GOOD.maxKeys(0), "maximum keys: 0 is too low");
        refused(GOOD.valueSize(2_000_000), "invalid value size: 2000000 bytes");
        refused(GOOD.deadlines(Duration.ZERO, Duration.ofSeconds(1)), "deadline");
        refused(GOOD.prefix(""), "prefix is empty");
    }

    private static void refused(LoadSpec spec, String why) {
        assertThatExceptionOfType(Failure.class).isThrownBy(spec::check).satisfies(failure -> {
            assertThat(failure.kind()).isEqualTo(Failure.Kind.USAGE);
            assertThat(failure.why()).contains(why);
            assertThat(failure.help()).isNotEmpty();
        });
    }
}
