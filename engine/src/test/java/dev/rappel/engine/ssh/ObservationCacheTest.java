package dev.rappel.engine.ssh;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import java.time.Duration;
import org.junit.jupiter.api.Test;

final class ObservationCacheTest {
    private static final Script.Impact.Shared MINUTE = new Script.Impact.Shared("how is it", Duration.ofMinutes(1));
    private static final Script.Impact.Shared NOW = new Script.Impact.Shared("how is it", Duration.ZERO);

    private final ObservationCache answers = new ObservationCache();
    private int asked;

    private String ask(RunAs privileges, Script.Impact.Shared shared, int status) throws Exception {
        return answers.of(privileges, shared, () -> new ScriptResult(status, "answer " + ++asked, ""))
                .out();
    }

    @Test
    void equal_queries_share_a_result() throws Exception {
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
        assertThat(ask(RunAs.LOGIN, new Script.Impact.Shared("other", Duration.ofMinutes(1)), 0))
                .isEqualTo("answer 2");
    }

    @Test
    void results_are_cached_per_user() throws Exception {
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
        assertThat(ask(RunAs.of("root"), MINUTE, 0)).isEqualTo("answer 2");
    }

    @Test
    void a_zero_age_refreshes_the_cached_result() throws Exception {
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
        assertThat(ask(RunAs.LOGIN, NOW, 0)).isEqualTo("answer 2");
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 2");
    }

    @Test
    void a_possible_change_invalidates_the_cache() throws Exception {
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
        answers.invalidate();
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 2");
    }

    @Test
    void a_result_that_raced_with_a_change_is_not_cached() throws Exception {
        String during = answers.of(RunAs.LOGIN, MINUTE, () -> {
                    answers.invalidate();
                    return new ScriptResult(0, "half way", "");
                })
                .out();
        assertThat(during).isEqualTo("half way");
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 1");
    }

    @Test
    void a_failed_query_is_not_cached() throws Exception {
        assertThat(ask(RunAs.LOGIN, MINUTE, 1)).isEqualTo("answer 1");
        assertThat(ask(RunAs.LOGIN, MINUTE, 0)).isEqualTo("answer 2");
    }
}
