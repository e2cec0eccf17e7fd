package dev.rappel.modules.patroni.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.patroni.host.Postmaster;
import java.util.Map;
import org.junit.jupiter.api.Test;
import tools.jackson.databind.json.JsonMapper;

final class LimitChangeTest {
    @Test
    void a_missing_or_invalid_value_stands_for_the_default() throws Exception {
        Postmaster postmaster = new Postmaster(false, """
            /usr/bin/postgres "-D" "/data" "--max_connections=200" "--max_wal_senders=10" "--max_worker_processes=8"
            """, false, Map.of());
        DynamicConfig config = new DynamicConfig(JsonMapper.shared().readTree("""
            {"postgresql": {"parameters": {"max_wal_senders": 1, "max_worker_processes": "16"}}}
            """));

        assertThat(LimitChange.of(postmaster, config))
                .containsExactly(
                        new LimitChange("max_connections", 200, 100), new LimitChange("max_worker_processes", 8, 16));
    }
}
