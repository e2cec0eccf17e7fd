package dev.rappel.modules.etcd.member.discovery;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a file counts as changed. It was written at 10.5, and its inode was changed at 20.25. */
final class MemberFileReaderTest {
    private static final String STAT =
            "stat 640|etcd:domain users|10 1970-01-01 00:00:10.500000000 +0000|20 1970-01-01 00:00:20.250000001 +0000|/a b";

    @ParameterizedTest
    @CsvSource({
        "config, '', 0, 20.25",
        "config, put_back 20.250 /a b, 0, 10.5",
        "config, put_back 20 /a b, 0, 10.5",
        "config, put_back 20.000 /a b, 0, 20.25",
        "config, put_back 20.250 /a, 0, 20.25",
        "config, '', 21, 10.5",
        "config, '', 20, 20.25",
        "unit, '', 21, 20.25"
    })
    void a_changed_inode_counts_unless_a_rollback_or_a_relabelling_explains_it(
            String role, String note, double relabelledUntil, double changed) {
        ProbeOutput facts = ProbeOutput.parse(String.join("\n", "file " + role + " eA== /a b", STAT, note));

        MemberFile file = new MemberFileReader(facts, relabelledUntil).files().getFirst();

        assertThat(file).isEqualTo(new MemberFile(file.role(), "/a b", "x", "640", "etcd:domain users", changed));
    }
}
