package dev.rappel.modules.etcd.cluster.diagnosis;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.HazardSource;
import dev.rappel.engine.module.Remedy;
import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.modules.etcd.cluster.consistency.Comparisons;
import dev.rappel.modules.etcd.cluster.consistency.DataComparison;
import dev.rappel.modules.etcd.cluster.diagnosis.TestEvidence.Host;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class DiagnosisTest {
    private static final List<String> WAIVERS = HazardSource.installed().stream()
            .flatMap(kind -> kind.waiverVariable().stream())
            .toList();

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UP UP UP                   | HEALTHY   | ''
            UP UP STOPPED              | DEGRADED  | h3 start
            STOPPED STOPPED STOPPED    | NO_QUORUM | h1 start; h2 start; h3 start
            UP STOPPED WIPED           | NO_QUORUM | h2 start
            UP UP BAD_OPTION           | DEGRADED  | person; h3 start
            UP UP CUT_OFF              | DEGRADED  | person; or h3 start
            UP UP WIPED                | DEGRADED  | replace-member etcd_remove=h3; replace-member
            UP UP UP DAMAGED WIPED     | DEGRADED  | replace-member etcd_remove=h4,h5; replace-member
            UP UP CRASHING             | DEGRADED  | person; h3 start; or replace-member etcd_remove=h3; replace-member
            UP WIPED CRASHING          | NO_QUORUM | person; h3 start; or health etcd_lost_hosts=h3
            UP WIPED UNMOUNTED         | NO_QUORUM | h3 mount /data; h3 start; or health etcd_lost_hosts=h3
            UP UP OLD_COPY             | DEGRADED  | person; h3 start; or replace-member etcd_remove=h3; replace-member
            UP WIPED MOVED             | NO_QUORUM | person; h3 start; or health etcd_lost_hosts=h3
            UP WIPED COVERED           | NO_QUORUM | person; h3 start; or health etcd_lost_hosts=h3
            UP WIPED NOT_SEARCHED      | NO_QUORUM | person; h3 start; or health etcd_lost_hosts=h3
            UP WIPED DAMAGED           | NO_QUORUM | restore etcd_snapshot_from=h1
            WIPED                      | NO_QUORUM | restore etcd_snapshot=SNAPSHOT
            UP UP UNREACHABLE          | DEGRADED  | person; or replace-member etcd_remove=h3
            UP UNREACHABLE UNREACHABLE | NO_QUORUM | person; or health etcd_lost_hosts=h2,h3
            UP GONE GONE               | NO_QUORUM | restore etcd_snapshot_from=h1 -l h1
            STOPPED GONE GONE          | NO_QUORUM | restore etcd_snapshot_from=h1 -l h1
            WIPED EXCLUDED EXCLUDED    | UNKNOWN   | health -l h1,h2,h3
            LOGIN LOGIN STOPPED        | UNKNOWN   | again @LOGIN_FILE
            WIPED UNREADABLE UNREADABLE | UNKNOWN  | ''
            UP UP AHEAD                | DEGRADED  | person; or health etcd_lost_hosts=h1,h2; or health etcd_lost_hosts=h3
            UP EXPIRED EXPIRED         | NO_QUORUM | issue-certificates etcd_ca_cert=CA_CERT etcd_ca_key=CA_KEY; renew-certificates; or issue-certificates etcd_rotate_ca=true; renew-certificates
            """)
    void the_evidence_decides_the_condition_and_the_remedy(String hosts, ClusterCondition condition, String remedy) {
        Diagnosis diagnosis = Diagnosis.of(TestEvidence.parse(hosts));

        assertThat(diagnosis.condition()).isEqualTo(condition);
        assertThat(summary(diagnosis)).isEqualTo(remedy);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            UP UP UP      | baa | replace-member etcd_remove=h1; replace-member
            UP UP UP      | abc | person; h1 stop; h2 stop; h3 stop; restore etcd_snapshot_from=CORRECT_HOST
            UP UP UP      | ab- | person
            UP UP STOPPED | ab  | h3 start
            """)
    void only_a_majority_of_hashes_blames_a_member(String hosts, String hashes, String remedy) {
        ClusterEvidence seen = TestEvidence.parse(hosts);
        DataComparison comparison = Comparisons.byHash(seen.cluster(), hashes);

        assertThat(summary(Diagnosis.of(new ClusterEvidence(
                        seen.cluster(),
                        seen.listed(),
                        comparison.problems(),
                        seen.reach(),
                        seen.peering(),
                        comparison,
                        seen.hosts()))))
                .isEqualTo(remedy);
    }

    @Test
    void no_combination_of_three_hosts_gets_a_harmful_remedy() {
        for (Host first : Host.values()) {
            for (Host second : Host.values()) {
                Stream.of(Host.values())
                        .filter(Host::isExamined)
                        .forEach(third -> assertHarmless(List.of(first, second, third)));
            }
        }
    }

    private static void assertHarmless(List<Host> hosts) {
        TestEvidence evidence = new TestEvidence(hosts);
        Diagnosis diagnosis = Diagnosis.of(evidence.build());
        List<String> forbidden = new ArrayList<>(WAIVERS);
        if (hosts.stream().filter(Host::hasLostData).count() <= hosts.size() / 2) {
            forbidden.add("restore");
        }
        if (!evidence.hasQuorum() || hosts.contains(Host.AHEAD)) {
            forbidden.add("replace-member");
        }
        IntStream.range(0, hosts.size())
                .filter(i -> hosts.get(i).hasLostData() || hosts.get(i) == Host.UP)
                .forEach(i -> forbidden.add("h" + (i + 1) + " start"));

        assertThat(summary(diagnosis)).as("%s", hosts).doesNotContain(forbidden);
        assertThat(diagnosis.remedies()).extracting(Remedy::kind).isSorted();
        for (Remedy remedy : diagnosis.remedies()) {
            boolean touchesServingMember = remedy.actions().stream()
                    .anyMatch(action -> action instanceof Remedy.OnHost command
                            && evidence.build().serves(evidence.build().on(command.host())));
            assertThat(remedy.interruption() != Remedy.Interruption.NONE)
                    .as("%s", remedy)
                    .isEqualTo(touchesServingMember);
        }
        if (!hosts.contains(Host.UNREADABLE) && !hosts.contains(Host.LOGIN)) {
            assertThat(diagnosis.remedies().isEmpty())
                    .as("%s", hosts)
                    .isEqualTo(hosts.stream().allMatch(Host.UP::equals));
        }
    }

    private static String summary(Diagnosis diagnosis) {
        return diagnosis.remedies().stream()
                .map(remedy -> remedy.actions().stream()
                        .map(DiagnosisTest::summary)
                        .collect(Collectors.joining("; ", remedy.kind() == Remedy.Kind.FALLBACK ? "or " : "", "")))
                .collect(Collectors.joining("; "));
    }

    private static String summary(Remedy.Action action) {
        return switch (action) {
            case Remedy.ByHand _ -> "person";
            case Remedy.OnHost(String host, String command) -> host + " " + command;
            case Remedy.RunsPlaybook(RollbackRecipe recipe, Optional<String> limit) ->
                recipe.playbook().orElse("again").replaceAll("etcd-|\\.yml", "")
                        + recipe.variables().stream().map(" "::concat).collect(Collectors.joining())
                        + limit.map(" -l "::concat).orElse("");
        };
    }
}
