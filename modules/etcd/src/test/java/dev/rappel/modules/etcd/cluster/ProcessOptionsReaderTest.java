package dev.rappel.modules.etcd.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class ProcessOptionsReaderTest {
    @Test
    void parses_booleans_as_go_does() {
        assertThat(List.of("true", "True", "TRUE", "t", "T", "1")).allMatch(ProcessOptionsReader::isOn);
        assertThat(List.of("", "false", "0", "yes", "tRue")).noneMatch(ProcessOptionsReader::isOn);
    }
}
