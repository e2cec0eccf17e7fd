package dev.rappel.modules.etcd.cluster.impact;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ComparisonWayTest {
    @ParameterizedTest
    @CsvSource({
        "HEALTH,        100,  HASH_KV",
        "ROLLBACK,      100,  HASH_KV",
        "HEALTH,        1200, WHOLE_HASH STORED_HASH KEYS",
        "HEALTH,        4000, STORED_HASH KEYS",
        "ROLLBACK,      1200, KEYS",
        "BEFORE_CHANGE, 1200, WHOLE_HASH STORED_HASH KEYS",
        "AFTER_CHANGE,  1200, NEWER_VALUES KEYS",
        "DECISION,      1200, WHOLE_HASH HASH_KV"
    })
    void only_a_decision_is_worth_a_stall(ComparisonPurpose purpose, long megabytes, String expected) {
        List<HashCost> members = List.of(new HashCost(1, 1, 0), new HashCost(megabytes * 1_000_000, 1_000, 0));

        assertThat(ComparisonWay.choose(purpose, members, ImpactSettings.DEFAULTS.negligibleStall()))
                .map(ComparisonWay::name)
                .containsExactly(expected.split(" ", -1));
    }
}
