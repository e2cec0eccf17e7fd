package dev.rappel.engine.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReversedActsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            0644 → 0600, root → etcd      | 0600 → 0644, etcd → root
            1 KB → 2 KB                   | 2 KB → 1 KB
            URLS=a,b → URLS=a,b,c (a note) | URLS=a,b,c → URLS=a,b (a note)
            """)
    void a_transition_is_turned_around_whole(String forwards, String backwards) {
        assertThat(ReversedActs.of(Act.quiet(Act.Kind.CHANGE, "/etc/app.conf", forwards), _ -> true, _ -> false, false))
                .map(Act::description)
                .contains(backwards);
    }
}
