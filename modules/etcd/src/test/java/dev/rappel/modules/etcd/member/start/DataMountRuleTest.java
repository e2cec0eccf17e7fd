package dev.rappel.modules.etcd.member.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

final class DataMountRuleTest {
    private static final String DIRECTORIES = "directory /d/data\nresolved /d/data\nexists yes\n";

    private static List<StartFindings.Finding> findings(
            FakeMemberHost host, String facts, Occasion occasion, MemberStart.Trait... traits) throws Exception {
        host.answers.put("member/mount/mounts.sh", DIRECTORIES + facts.replace(';', '\n'));
        MemberStart start = MemberStart.of(occasion, host.member());
        for (MemberStart.Trait trait : traits) {
            start = start.with(trait);
        }
        return StartChecks.run(new Etcd(host, MemberAccess.DEFAULTS), start).all().stream()
                .filter(finding -> finding.check() == StartCheck.DATA_MOUNT)
                .toList();
    }

    private static FakeMemberHost stopped() {
        return new FakeMemberHost().with(host -> host.stopped = true);
    }

    @Test
    void only_what_rests_on_the_configuration_can_be_assumed() throws Exception {
        assertThat(findings(new FakeMemberHost(), "mounted /d xfs /dev/a", Occasion.REBOOT))
                .singleElement()
                .matches(StartFindings.Finding::blocks);
        assertThat(findings(
                        new FakeMemberHost(),
                        "mounted /d xfs /dev/a",
                        Occasion.REBOOT,
                        MemberStart.Trait.ASSUME_MOUNTED))
                .singleElement()
                .matches(finding -> finding.acceptedBy().equals(Optional.of("etcd_assume_mounted")));
        assertThat(findings(
                        new FakeMemberHost(),
                        "mounted /d tmpfs none",
                        Occasion.REBOOT,
                        MemberStart.Trait.ASSUME_MOUNTED))
                .singleElement()
                .matches(StartFindings.Finding::blocks);
    }

    @Test
    void a_mount_that_the_boot_does_not_await_only_warns() throws Exception {
        assertThat(findings(
                        new FakeMemberHost(),
                        "mounted /d xfs /dev/a;fstab /d nofail /dev/a",
                        Occasion.REBOOT,
                        MemberStart.Trait.STRICT))
                .singleElement()
                .matches(
                        finding -> !finding.blocks() && finding.problem().help().contains("RequiresMountsFor=/d"));
    }

    @Test
    void a_required_bind_mount_may_bring_only_an_exact_copy_of_a_stopped_member() throws Exception {
        String facts = "fstab /d bind /new;bind /d /new;unit Id=etcd.service;unit RequiresMountsFor=/d";
        Consumer<FakeMemberHost> copied = host -> host.answers.put("member/start/same-data.sh", "same");

        assertThat(findings(stopped().with(copied), facts, Occasion.START)).isEmpty();
        assertThat(findings(stopped(), facts, Occasion.START)).singleElement().matches(StartFindings.Finding::blocks);
        assertThat(findings(new FakeMemberHost().with(copied), facts, Occasion.START))
                .singleElement()
                .matches(StartFindings.Finding::blocks);
    }

    @Test
    void a_member_that_was_down_may_have_an_old_copy_beneath_a_missing_mount() throws Exception {
        String facts = "fstab /d defaults /dev/a";

        assertThat(findings(stopped(), facts, Occasion.START, MemberStart.Trait.STRICT))
                .singleElement()
                .matches(StartFindings.Finding::blocks);
        assertThat(findings(stopped(), facts, Occasion.START)).singleElement().matches(finding -> !finding.blocks());
        assertThat(findings(stopped(), facts, Occasion.START, MemberStart.Trait.WAS_SERVING))
                .isEmpty();
        assertThat(findings(stopped(), facts, Occasion.START, MemberStart.Trait.ASSUME_MOUNTED))
                .isEmpty();
    }
}
