package dev.rappel.modules.etcd.job.snapshot;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class RestoreCommandTest {
    private static final String BUMP = "--bump-revision 1000000000 --mark-compacted";

    @Test
    void the_tool_is_that_of_the_version() {
        assertThat(RestoreCommand.of("a.db", "3.7.1")).startsWith("etcdutl snapshot restore a.db ");
        assertThat(RestoreCommand.of("a.db", "3.4.45")).startsWith("etcdctl snapshot restore a.db ");
    }

    @Test
    void the_revision_is_bumped_if_the_tool_supports_that() {
        assertThat(List.of("3.4.27", "3.4.45", "3.5.10", "3.6.0", "3.7.1"))
                .allSatisfy(version ->
                        assertThat(RestoreCommand.of("a.db", version)).endsWith(BUMP));
        assertThat(List.of("3.3.27", "3.4.26", "3.5.0", "3.5.9"))
                .allSatisfy(version ->
                        assertThat(RestoreCommand.of("a.db", version)).doesNotContain("--bump-revision"));
    }
}
