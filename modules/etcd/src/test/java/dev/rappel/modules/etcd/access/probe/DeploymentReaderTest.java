package dev.rappel.modules.etcd.access.probe;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DeploymentReaderTest {
    @ParameterizedTest
    @CsvSource({
        "not-found, inactive, true",
        "not-found, failed, true",
        "not-found, active, false",
        "loaded, failed, false"
    })
    void a_unit_without_a_file_is_absent_once_it_is_down(String load, String active, boolean absent) {
        ProbeOutput facts = ProbeOutput.parse("property LoadState=" + load + "\nproperty ActiveState=" + active);

        assertThat(DeploymentReader.read(facts, "etcd") instanceof Deployment.Absent)
                .isEqualTo(absent);
    }
}
