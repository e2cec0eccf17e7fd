package dev.rappel.modules.etcd.job.preflight;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.StatusBuilder;
import dev.rappel.modules.etcd.access.rpc.AuthStatus;
import dev.rappel.modules.etcd.access.rpc.DowngradeStatus;
import dev.rappel.modules.etcd.access.rpc.ListedMember;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.rpc.MemberStatus;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import dev.rappel.modules.etcd.access.survey.ClusterState;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.access.survey.MemberReason;
import dev.rappel.modules.etcd.access.survey.MemberReport;
import dev.rappel.modules.etcd.access.survey.MembersOutsidePlay;
import dev.rappel.modules.etcd.change.TestMember;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.member.discovery.HostProblem;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.PackagedBinary;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import dev.rappel.modules.etcd.member.metrics.DatabaseUsage;
import dev.rappel.modules.etcd.member.passwords.KeptAuthentication;
import dev.rappel.modules.etcd.member.start.StartCheck;
import dev.rappel.modules.etcd.member.start.StartFindings;
import dev.rappel.modules.etcd.member.start.Waivers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class PreflightChecksTest {
    private List<PackagedBinary> packaged = List.of();
    private List<String> others = List.of();
    private Optional<String> fixed = Optional.empty();
    private boolean allowAll;
    private final List<DatabaseUsage> nearQuota = new ArrayList<>();
    private boolean back;
    private DowngradeStatus pending = DowngradeStatus.OFF;
    private static final long MUCH = 10L << 30;

    private final List<String> versions = new ArrayList<>(List.of("3.7.1", "3.7.1", "3.7.1"));
    private AuthStatus account = AuthStatus.OFF;
    private Optional<MemberStatus.Downgrade> downgrade = Optional.empty();
    private boolean learner;
    private int size = 3;
    private StartFindings start = StartFindings.NONE;
    private String flags = "";
    private String type = "notify";
    private String machine = "x86_64";
    private Optional<String> offered = Optional.empty();
    private long free = MUCH;
    private double ahead;
    private List<MemberAlarm> alarms = List.of();

    @Test
    void a_cluster_that_is_healthy_may_go_one_minor_down_or_up() {
        assertThat(to("3.6.14")).isEmpty();
        versions.replaceAll(_ -> "3.6.14");
        assertThat(to("3.7.4")).isEmpty();
        assertThat(to("3.5.33")).isEmpty();
        assertThat(to("3.5")).isEmpty();
    }

    @Test
    void a_change_that_was_interrupted_may_resume() {
        versions.set(0, "3.6.14");
        downgrade = Optional.of(new MemberStatus.Downgrade(true, "3.6"));
        assertThat(to("3.6.14")).isEmpty();
        versions.replaceAll(_ -> "3.5.33");
        versions.set(0, "3.4.45");
        downgrade = Optional.empty();
        assertThat(to("3.4.45")).isEmpty();
    }

    @Test
    void one_that_is_done_has_nothing_in_its_way_whatever_blocked_it_before() {
        versions.replaceAll(_ -> "3.4.45");
        account = AuthStatus.ON;
        free = 0;
        assertThat(to("3.4.45")).isEmpty();
    }

    @Test
    void two_minors_at_once_are_refused_with_the_one_between() {
        assertThat(to("3.5.33")).singleElement().satisfies(f -> {
            assertThat(f.seen()).contains("from 3.7 to 3.5");
            assertThat(f.help()).contains("3.6");
        });
    }

    @Test
    void members_of_several_minors_are_reported_with_their_hosts() {
        versions.set(1, "3.6.14");
        assertThat(ClusterProblem.seen(to("3.5.33"))).contains("h1 3.7.1, h2 3.6.14", "more than one");
    }

    @Test
    void another_version_than_the_playbook_is_for_is_refused() {
        versions.replaceAll(_ -> "3.5.33");
        List<ClusterProblem> found = problems(situation(), arguments("3.6.14", Optional.of("3.7"), false));
        assertThat(ClusterProblem.seen(found)).contains("starts from etcd 3.7, but the members run h1 3.5.33");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
        3.7.1  | 3.5 | 3.4.45 | change to 3.6 first with etcd-downgrade-3.7-to-3.6.yml, or use etcd-change-version.yml for all steps
        3.5.33 | 3.6 | 3.7.4  | change to 3.6 first with etcd-upgrade-3.5-to-3.6.yml, or use etcd-change-version.yml for all steps
        3.5.33 | 3.7 | 3.6.14 | change to 3.6 with etcd-upgrade-3.5-to-3.6.yml, or to 3.4 with etcd-downgrade-3.5-to-3.4.yml
        3.7.1  | 3.5 | 3.6.14 | change to 3.6 with etcd-downgrade-3.7-to-3.6.yml
        """)
    void the_playbook_of_another_step_names_the_right_one(String running, String from, String to, String help) {
        versions.replaceAll(_ -> running);
        assertThat(ClusterProblem.help(problems(situation(), arguments(to, Optional.of(from), false))))
                .isEqualTo(help);
        assertThat(Pattern.compile("etcd-\\S+\\.yml").matcher(help).results())
                .allSatisfy(name ->
                        assertThat(Path.of("../../playbooks", name.group())).exists());
    }

    @Test
    void a_rollback_across_two_versions_names_the_first_rollback() {
        versions.replaceAll(_ -> "3.5.33");
        back = true;
        assertThat(ClusterProblem.help(problems(situation(), arguments("3.7", Optional.of("3.6"), false))))
                .startsWith("change to 3.6 first with etcd-back-to-3.6.yml");
    }

    @Test
    void a_patch_with_known_faults_is_no_target_unless_asked_for() {
        versions.replaceAll(_ -> "3.5.33");
        assertThat(hazards("3.4.31")).singleElement().satisfies(hazard -> {
            assertThat(hazard.help()).contains("3.4.32", "--accept etcd-old-patch");
            assertThat(hazard.isAccepted()).isFalse();
        });
        assertOnlyHazardBlocks("3.4.31", "etcd-old-patch");
        assertThat(hazards("3.4.32")).isEmpty();
        assertThat(hazards("3.4.31", true))
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_any_patch"));
    }

    @Test
    void an_upgrade_without_a_rollback_is_a_hazard() {
        versions.replaceAll(_ -> "3.4.23");
        assertThat(hazards("3.5.33"))
                .singleElement()
                .satisfies(hazard -> assertThat(hazard.text()).contains("no safe rollback to 3.4.23"));
        assertThat(hazards("3.4.45")).isEmpty();

        versions.replaceAll(_ -> "3.4.32");
        assertThat(hazards("3.5.33")).isEmpty();
    }

    @Test
    void a_learner_is_a_hazard() {
        assertThat(hazards("3.6.14")).isEmpty();
        learner = true;
        size = 4;
        versions.add("3.7.1");
        assertOnlyHazardBlocks("3.6.14", "etcd-learner");
        assertThat(hazards("3.6.14")).singleElement().satisfies(hazard -> {
            assertThat(hazard.help()).contains("etcdctl member promote 3", "--accept etcd-learner");
            assertThat(hazard.isAccepted()).isFalse();
        });
        allowAll = true;
        assertThat(hazards("3.6.14"))
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_allow_learners"));
    }

    @Test
    void authentication_does_not_stay_on_near_the_quota_where_the_versions_would_disagree_after_an_alarm() {
        versions.replaceAll(_ -> "3.5.37");
        account = AuthStatus.ON;
        allowAll = true;
        assertThat(hazards("3.4.45")).allMatch(Hazard::isAccepted);

        nearQuota.add(new DatabaseUsage("h2", status(2), 1_100_000, 0));
        List<Hazard> open = hazards("3.4.45").stream()
                .filter(hazard -> !hazard.isAccepted())
                .toList();
        assertOpenUntilAccepted(open, "etcd-auth-near-quota");

        versions.replaceAll(_ -> "3.5.35");
        assertThat(hazards("3.4.45")).allMatch(Hazard::isAccepted);
    }

    @Test
    void authentication_that_stays_on_is_recorded() {
        versions.replaceAll(_ -> "3.5.33");
        account = AuthStatus.ON;
        allowAll = true;

        assertThat(to("3.4.45")).isEmpty();
        assertThat(hazards("3.4.45"))
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_keep_authentication"));
    }

    @Test
    void a_binary_of_a_package_is_replaced_only_where_the_package_stays_as_it_is() {
        packaged = List.of(new PackagedBinary("/usr/bin/etcd", "etcd-server", false, "dpkg"));
        assertOnlyHazardBlocks("3.6.14", "etcd-packaged-binary");
        assertThat(hazards("3.6.14")).singleElement().satisfies(hazard -> {
            assertThat(hazard.text()).contains("/usr/bin/etcd", "the package etcd-server");
            assertThat(hazard.help()).contains("apt-mark hold etcd-server", "--accept etcd-packaged-binary");
        });
        allowAll = true;
        assertThat(hazards("3.6.14"))
                .extracting(Hazard::acceptance)
                .containsExactly(Optional.of("etcd_allow_packaged"));
        allowAll = false;
        packaged = List.of(new PackagedBinary("/usr/bin/etcd", "etcd-server", true, "dpkg"));
        assertThat(hazards("3.6.14")).isEmpty();
        packaged = List.of(new PackagedBinary("/usr/bin/etcd", "etcd", false, "rpm"));
        assertThat(hazards("3.6.14").getFirst().remedy()).contains("dnf versionlock add etcd");
    }

    @Test
    void a_binary_that_another_member_runs_too_is_reported_as_long_as_it_would_be_replaced() {
        others = List.of("etcd-events.service");
        assertOnlyHazardBlocks("3.6.14", "etcd-shared-binary");
        assertThat(hazards("3.6.14")).singleElement().satisfies(hazard -> {
            assertThat(hazard.text()).startsWith("etcd-events.service runs the same binary");
            assertThat(hazard.help()).contains("--accept etcd-shared-binary");
        });
        allowAll = true;
        assertThat(hazards("3.6.14")).extracting(Hazard::acceptance).containsExactly(Optional.of("etcd_allow_shared"));
        others = List.of();
        assertThat(hazards("3.6.14")).isEmpty();
    }

    @Test
    void a_directory_that_nothing_can_be_put_into_is_reported() {
        fixed = Optional.of("/usr/bin");
        assertThat(ClusterProblem.seen(to("3.6.14"))).contains("cannot write to /usr/bin");
    }

    @Test
    void a_failed_start_check_is_a_hazard() {
        start = new StartFindings(List.of(new StartFindings.Finding(
                StartCheck.FORCE_NEW_CLUSTER, new HostProblem("it is set", "remove the option"), true, true)));
        assertThat(hazards("3.6.14")).singleElement().satisfies(hazard -> {
            assertThat(hazard.line()).isEqualTo("h1, h2, h3: it is set");
            assertThat(hazard.help()).startsWith("remove the option").endsWith("--accept etcd-start-force-new-cluster");
        });
    }

    @Test
    void upwards_every_member_must_have_a_patch_that_can() {
        versions.replaceAll(_ -> "3.5.33");
        versions.set(2, "3.5.21");
        assertThat(hazards("3.6.14")).singleElement().satisfies(f -> {
            assertThat(f.hosts()).containsExactly("h3");
            assertThat(f.help()).contains("3.5.32");
        });
    }

    /**
     * The program that ran before may come back; one that is chosen anew must know the entries of
     * 3.5.
     */
    @Test
    void upwards_a_new_binary_must_read_the_log_that_is_there() {
        versions.replaceAll(_ -> "3.6.14");
        assertThat(hazards("3.7.3")).singleElement().satisfies(f -> {
            assertThat(f.text()).contains("crashes on log entries written by 3.5");
            assertThat(f.help()).contains("3.7.4");
        });
        back = true;
        assertThat(hazards("3.7.1")).isEmpty();
    }

    /** Its members of 3.5 end with the first one that runs 3.4, and tell nobody before. */
    @Test
    void a_downgrade_that_is_enabled_on_3_5_is_cancelled_first() {
        versions.replaceAll(_ -> "3.5.33");
        pending = DowngradeStatus.ON;
        assertThat(to("3.4.45")).singleElement().satisfies(f -> {
            assertThat(f.seen()).contains("a downgrade is enabled", "would stop");
            assertThat(f.help()).contains("etcdctl downgrade cancel", "reports a timeout");
        });
        assertThat(ClusterProblem.seen(to("3.5.36")))
                .as("another patch of 3.5")
                .contains("a downgrade is enabled", "cannot restart");
        pending = DowngradeStatus.UNKNOWN;
        assertThat(ClusterProblem.seen(to("3.4.45"))).contains("cannot determine");
    }

    @Test
    void a_rollback_is_open_to_a_cluster_that_is_unhealthy_but_not_where_accounts_would_be_lost() {
        back = true;
        alarms = List.of(new MemberAlarm(2, "NOSPACE"));
        free = 0;
        ahead = 90;
        type = "forking";
        others = List.of("etcd-events.service");
        versions.replaceAll(_ -> "3.4.45");
        assertThat(to("3.5")).isEmpty();
        account = AuthStatus.ON;
        assertThat(ClusterProblem.seen(to("3.5"))).contains("authentication is enabled");
        versions.replaceAll(_ -> "3.5.31");
        assertThat(hazards("3.6").getFirst().remedy()).contains("upgrade the member to 3.5.32 or newer first");
    }

    @Test
    void a_rollback_with_two_voters_is_blocked_only_if_one_must_restart() {
        back = true;
        size = 2;
        downgrade = Optional.of(new MemberStatus.Downgrade(true, "3.6"));
        assertThat(to("3.7")).isEmpty();
        versions.set(0, "3.6.14");
        assertThat(ClusterProblem.help(to("3.7"))).contains("etcd-replace-member.yml");
    }

    /** Its flags stand in a script, and no process shows them. */
    @Test
    void a_member_that_is_down_does_not_block_the_rollback_with_options_that_nobody_sees() {
        back = true;
        versions.replaceAll(_ -> "3.6.14");
        PreflightContext up = situation();
        List<HostReport> hosts = new ArrayList<>(up.hosts().subList(0, 2));
        String unit = "[Service]\nExecStart=/bin/bash -c '/bin/etcd --name=$(hostname)'\n";
        Member down = TestMember.of("binary etcd 00 3.6.14 - /bin/etcd", TestMember.unit(unit));
        hosts.add(new HostReport("h3", Optional.of(down), Optional.empty(), List.of(), StartFindings.NONE, 0, 0.5));
        List<MemberReport> members = new ArrayList<>(up.cluster().reports().subList(0, 2));
        members.add(new MemberReport.Unresponsive("h3", MemberReason.NOT_RUNNING, "etcd does not run", ""));
        PreflightContext situation = new PreflightContext(
                hosts,
                new ClusterState(members, Map.of()),
                account,
                pending,
                new HostReleases(List.of(), Map.of(), Optional.empty(), List.of()),
                List.of());
        assertThat(problems(situation, arguments("3.7.4", Optional.empty(), false)))
                .isEmpty();
    }

    @Test
    void to_3_4_authentication_must_be_off_and_known_to_be() {
        versions.replaceAll(_ -> "3.5.33");
        account = AuthStatus.ON;
        assertThat(ClusterProblem.seen(to("3.4.45"))).contains("authentication is enabled");
        account = AuthStatus.UNKNOWN;
        assertThat(ClusterProblem.seen(to("3.4.45"))).contains("cannot determine");
        versions.replaceAll(_ -> "3.7.1");
        account = AuthStatus.ON;
        assertThat(to("3.6.14")).isEmpty();
    }

    @Test
    void members_that_require_authentication_are_one_finding() {
        account = AuthStatus.ON;
        List<MemberReport> unresponsive = List.of("h1", "h2", "h3").stream()
                .<MemberReport>map(h -> new MemberReport.Unresponsive(
                        h, MemberReason.LOGIN_NEEDED, "user name is empty", "give `user`"))
                .toList();
        PreflightContext situation = situation();
        List<ClusterProblem> found = problems(
                new PreflightContext(
                        situation.hosts(),
                        new ClusterState(unresponsive, Map.of()),
                        account,
                        pending,
                        new HostReleases(List.of(), Map.of(), Optional.empty(), List.of()),
                        List.of()),
                arguments("3.6.14", Optional.empty(), false));
        assertThat(found)
                .singleElement()
                .satisfies(f -> assertThat(f.help()).contains("etcd_auth_user and etcd_auth_password"));
    }

    @Test
    void a_downgrade_to_another_version_is_finished_first() {
        versions.replaceAll(_ -> "3.6.14");
        downgrade = Optional.of(new MemberStatus.Downgrade(true, "3.5"));
        assertThat(ClusterProblem.seen(to("3.7.1"))).contains("a downgrade to 3.5 is in progress");
        assertThat(to("3.5.33")).isEmpty();
    }

    @Test
    void a_cluster_of_two_cannot_be_rolled_and_one_of_one_can() {
        size = 2;
        assertThat(ClusterProblem.seen(to("3.6.14"))).contains("both of its two voters");
        size = 1;
        assertThat(to("3.6.14")).isEmpty();
    }

    @Test
    void what_the_clients_lose_is_a_note_until_the_cluster_has_arrived() {
        assertThat(notices(arguments("3.6.14", Optional.empty(), false)).notes())
                .extracting(Note::name)
                .containsExactly("etcd-removed-metrics", "etcd-missing-call");
        assertThat(notices(arguments("3.7.1", Optional.empty(), false)).all()).isEmpty();
    }

    @Test
    void everything_that_is_wrong_is_reported_at_once_with_numbers() {
        learner = true;
        flags = " --force-new-cluster --experimental-no-such-option=1";
        type = "forking";
        machine = "aarch64";
        free = 1 << 20;
        ahead = 90;
        alarms = List.of(new MemberAlarm(2, "NOSPACE"));
        List<ClusterProblem> found = to("3.5.31");
        String told = ProblemsText.seen(found);
        assertThat(told)
                .contains("h2: alarm NOSPACE")
                .contains("more than one minor")
                .contains("h1, h2, h3: etcd.service has Type=forking")
                .contains("h1, h2, h3: its architecture is x86_64, but the release is for aarch64")
                .contains("h1, h2, h3: only 1 MiB free at /data")
                .contains("h3: its clock is about 90 s ahead of the other hosts");
        assertThat(told.lines().skip(1)).allMatch(line -> line.matches("\\d+\\. .*"));
        assertThat(ProblemsText.help(found)).contains("synchronize the clocks");
    }

    @Test
    void where_only_a_minor_is_wanted_it_is_the_patch_of_the_archive_that_counts() {
        offered = Optional.of("3.6.10");
        assertThat(hazards("3.6"))
                .singleElement()
                .satisfies(f -> assertThat(f.text()).contains("3.6.10 is too old"));
        offered = Optional.of("3.6.17");
        assertThat(to("3.6")).isEmpty();
        versions.replaceAll(_ -> "3.6.14");
        alarms = List.of();
        type = "forking";
        assertThat(to("3.6")).as("the newer patch is yet to come").isNotEmpty();
        offered = Optional.of("3.6.14");
        assertThat(to("3.6")).isEmpty();
    }

    @Test
    void an_option_without_a_translation_is_refused_and_one_with_is_only_reported() {
        versions.replaceAll(_ -> "3.6.14");
        flags = " --feature-gates=StopGRPCServiceOnDefrag=true";
        assertThat(to("3.5.33")).isEmpty();
        assertThat(PreflightChecks.rewrites(situation(), arguments("3.5.33", Optional.empty(), false)))
                .anyMatch(line -> line.startsWith("h1, h2, h3: ") && line.contains("→"));
        versions.replaceAll(_ -> "3.7.1");
        assertThat(PreflightChecks.rewrites(situation(), arguments("3.7.1", Optional.empty(), false)))
                .isEmpty();
    }

    private void assertOnlyHazardBlocks(String version, String name) {
        assertOpenUntilAccepted(hazards(version), name);
        assertThat(to(version)).as("blockers").isEmpty();
    }

    private List<Hazard> hazards(String version) {
        return hazards(version, false);
    }

    private List<Hazard> hazards(String version, boolean anyPatch) {
        return notices(arguments(version, Optional.empty(), anyPatch)).hazards();
    }

    private Notices notices(PreflightArguments args) {
        return new PreflightNotices(situation(), args).find();
    }

    private List<ClusterProblem> to(String version) {
        return problems(situation(), arguments(version, Optional.empty(), false));
    }

    private PreflightArguments arguments(String to, Optional<String> from, boolean anyPatch) {
        return new PreflightArguments(
                VersionNumber.parse(to).orElseThrow(),
                from.map(f -> VersionNumber.parse(f).orElseThrow()),
                Optional.empty(),
                Optional.empty(),
                allowAll,
                allowAll,
                allowAll,
                2.5,
                anyPatch,
                back,
                Optional.empty(),
                new KeptAuthentication(allowAll),
                Waivers.NONE,
                MemberAccess.DEFAULTS,
                ArchiveOptions.DEFAULT,
                StagingOptions.DEFAULT);
    }

    private PreflightContext situation() {
        List<HostReport> hosts = new ArrayList<>();
        List<MemberReport> members = new ArrayList<>();
        List<ListedMember> listed = new ArrayList<>();
        for (int i = 1; i <= size; i++) {
            listed.add(new ListedMember(i, "h" + i, List.of(), List.of(), learner && i == 3));
        }
        for (int i = 1; i <= size; i++) {
            String host = "h" + i;
            hosts.add(new HostReport(
                    host, Optional.of(member()), Optional.empty(), packaged, start, i == 3 ? ahead : 0, 0.5));
            members.add(new MemberReport.Answered(host, status(i), lowest() + ".0", listed, alarms, Optional.empty()));
        }
        return new PreflightContext(
                hosts,
                new ClusterState(members, Map.of()),
                account,
                pending,
                new HostReleases(
                        List.of(),
                        Map.of("h1", machine, "h2", machine, "h3", machine),
                        offered.flatMap(VersionNumber::parse),
                        List.of()),
                nearQuota);
    }

    private String lowest() {
        return versions.stream().sorted().findFirst().orElseThrow().substring(0, 3);
    }

    private MemberStatus status(int id) {
        return StatusBuilder.member(id)
                .cluster(9)
                .version(versions.get(id - 1))
                .raftTerm(4)
                .raftIndex(10)
                .raftApplied(10)
                .revision(7)
                .dbSize(1 << 20)
                .dbInUse(1 << 20)
                .learner(learner && id == 3)
                .downgrade(downgrade)
                .build();
    }

    private Member member() {
        List<String> lines = new ArrayList<>(List.of(
                "property Type=" + type,
                TestMember.unit("[Service]\nType=notify\n" + "ExecStart=/usr/bin/etcd --data-dir /data" + flags + "\n"),
                "binary etcd 00 - - /usr/bin/etcd",
                "data - 0 " + (1 << 20) + " - /data",
                "data_space " + (free >> 10) + " /data",
                "binary_space " + (MUCH >> 10) + " /usr/bin"));
        fixed.ifPresent(directory -> lines.add("read_only " + directory));
        others.forEach(other -> lines.add("binary_user " + other));
        return TestMember.of(lines.toArray(String[]::new));
    }

    private static List<ClusterProblem> problems(PreflightContext context, PreflightArguments args) {
        return PreflightChecks.of(context, args, MembersOutsidePlay.UNQUERIED);
    }
}
