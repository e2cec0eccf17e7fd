package dev.rappel.modules.etcd.job.creation;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.format.config.BootstrapFile;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.testkit.LocalHost;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HostTracesTest {
    private static final MemberLayout LAYOUT = new MemberLayout("/bin", "/etc/etcd");
    private static final Member INSTALLED = TestMember.of(
            "binary etcd 00 3.6.14 - /bin/etcd", TestMember.unit("[Service]\nExecStart=/bin/etcd --data-dir=/data\n"));

    /** A creation may set aside the data of any member whose history is not USED. */
    @ParameterizedTest
    @CsvSource(textBlock = """
    # bootstrap state, directories with data, WAL segments, history
    new,      '',           '',  NONE
    new,      /data,        '',  NONE
    new,      /data /other, '',  USED
    edited,   /data,        '',  USED
    existing, '',           '',  USED
    existing, /data,        '',  USED
    new,      /data,        1,   USED
    new,      /data,        0 1, USED
    """)
    void a_member_counts_as_used_without_evidence_to_the_contrary(
            String state, String data, String segments, WalHistory history) throws Exception {
        assertThat(traces(INSTALLED, true, state, data, segments)
                        .evidence(new LocalHost())
                        .history())
                .isEqualTo(history);
    }

    @ParameterizedTest
    @CsvSource(textBlock = """
    # has a unit, configured by Rappel, bootstrap state, directories with data, foreign
    false, false, new,    '',    false
    false, false, new,    /data, true
    true,  false, new,    '',    true
    true,  true,  edited, '',    true
    true,  true,  new,    /data, false
    """)
    void what_rappel_has_not_written_is_foreign(
            boolean hasUnit, boolean isRappels, String state, String data, boolean foreign) {
        Member member = hasUnit ? INSTALLED : TestMember.of("property LoadState=not-found");

        assertThat(traces(member, isRappels, state, data, "")
                        .summary("h1")
                        .foreign()
                        .isPresent())
                .isEqualTo(foreign);
    }

    private static HostTraces traces(Member member, boolean isRappels, String state, String data, String segments) {
        return new HostTraces(
                member,
                split(data),
                split(segments).stream()
                        .map(number -> "/data/member/wal/%1$016x-%1$016x.wal".formatted(Long.parseLong(number)))
                        .toList(),
                Map.of(LAYOUT.bootstrapFile(), "00"),
                LAYOUT,
                isRappels,
                state.equals("edited")
                        ? Optional.empty()
                        : Optional.of(new BootstrapFile("token", state.equals("new"))));
    }

    private static List<String> split(String text) {
        return text.isEmpty() ? List.of() : List.of(text.split(" ", -1));
    }
}
