package dev.rappel.modules.etcd.member.start;

import static dev.rappel.modules.etcd.HazardAssertions.assertOpenUntilAccepted;
import static dev.rappel.modules.etcd.member.start.TestChanges.ETCD;
import static dev.rappel.modules.etcd.member.start.TestChanges.shell;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ForwardingHost;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.MayStart;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.plan.Acceptances;
import dev.rappel.modules.etcd.access.database.TestDatabase;
import dev.rappel.modules.etcd.access.rpc.MemberAlarm;
import dev.rappel.modules.etcd.access.survey.Etcd;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.restart.OutageRestart;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.testkit.TestCa;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.KeyPairGenerator;
import java.security.PrivateKey;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.bouncycastle.asn1.x500.X500Name;
import org.bouncycastle.cert.X509v2CRLBuilder;
import org.bouncycastle.operator.jcajce.JcaContentSignerBuilder;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Every start check against every way to start a member: a member with that fault is started in that way. */
final class StartMatrixTest {
    /** B: a hazard, which its waiver accepts. W: a note. A dash: not checked. The columns are the {@link Way}s. */
    private static final String DECISIONS = """
            check             SYS SVC STP CMD RBT CTR POD EST ERB ALL RBK HLT PRE RST NEW BOO
            force-new-cluster  B   B   B   B   B   B   B   B   B   B   B   B   B   B   B   B
            data-dir           B   B   B   B   B   B   B   B   B   B   B   B   B   -   -   -
            wal-dir            B   B   B   B   B   B   B   B   B   B   B   B   B   -   -   -
            data-mount         B   B   B   B   B   B   -   B   B   B   B   B   B   -   -   -
            binary             B   B   B   B   B   W   -   B   B   B   B   B   -   B   -   B
            version            B   B   B   B   B   B   B   B   B   B   B   B   -   -   -   -
            v2-data            B   B   B   B   B   B   B   B   B   B   B   B   B   -   -   -
            wal-entries        B   B   B   B   B   B   B   B   B   B   B   B   -   -   -   -
            access-control     B   B   B   B   B   B   B   B   B   B   W   B   -   -   -   -
            manifest           -   -   -   -   B   -   -   B   B   B   B   B   B   B   -   -
            image              B   B   B   B   B   B   B   -   -   -   -   -   -   -   -   -
            options            B   B   B   B   B   B   B   B   B   B   B   B   B   B   B   B
            unit               B   B   B   B   B   B   -   B   B   B   B   B   B   B   -   B
            disk-space         B   B   B   B   B   B   B   B   B   B   B   B   B   -   -   -
            listen-urls        B   B   B   B   W   B   B   B   B   B   B   B   B   B   B   B
            peer-url           W   W   W   W   W   W   W   B   B   -   W   W   B   -   -   -
            pod-probe          W   W   W   W   W   W   W   B   B   -   W   W   B   -   -   -
            files              B   B   B   B   B   B   B   B   B   B   B   B   B   B   -   B
            crl                B   B   B   B   B   B   B   B   B   B   B   B   B   B   -   B
            peer-tls           B   B   B   B   B   B   B   B   B   B   B   B   B   B   -   B
            release            B   B   B   B   B   B   B   B   B   -   -   -   -   -   -   -
            """;

    /** The bytes before a v2 request in the entry 300. */
    private static final String V2_REQUEST = "18 ac 02 22 05 08 01 12 03";

    private static final Disruption RESTART = new Disruption(ETCD, Disruption.Extent.TEMPORARY);
    private static final Disruption REBOOT = new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY);

    /** A handler is an ordinary task, and an undo is a rollback. */
    enum Way {
        SYSTEMD(Occasion.START, ""),
        SERVICE(Occasion.START, ""),
        STOP_THEN_START(Occasion.START, ""),
        COMMAND(Occasion.START, ""),
        REBOOT(Occasion.REBOOT, ""),
        CONTAINER(Occasion.START, ""),
        POD(Occasion.START, ""),
        ETCD_START(Occasion.START, "MemberRestartModule"),
        ETCD_REBOOT(Occasion.REBOOT, ""),
        ALL_MEMBERS(Occasion.OUTAGE, "OutageRestart"),
        ROLLBACK(Occasion.ROLLBACK, "LeaveModule"),
        HEALTH(Occasion.HEALTH, ""),
        PREFLIGHT(Occasion.PREFLIGHT, ""),
        RESTORE(Occasion.RESTORE, "RestoreActs"),
        NEW_MEMBER(Occasion.NEW_MEMBER, "JoinModule"),
        BOOTSTRAP(Occasion.NEW_MEMBER, "BootstrapModule");

        private final Occasion occasion;

        /** The class of this Maven module that starts a member in this way, if any. */
        private final String starter;

        Way(Occasion occasion, String starter) {
            this.occasion = occasion;
            this.starter = starter;
        }
    }

    @ParameterizedTest
    @EnumSource
    void each_cell_has_its_decision(StartCheck check) throws Exception {
        List<String> decisions = new ArrayList<>(List.of(check.id()));
        for (Way way : Way.values()) {
            decisions.add(decide(check, way));
        }
        assertThat(DECISIONS
                        .lines()
                        .map(row -> row.replaceAll(" +", " "))
                        .filter(row -> row.startsWith(check.id() + " ")))
                .containsExactly(String.join(" ", decisions));
    }

    @ParameterizedTest
    @EnumSource
    void a_member_without_a_fault_has_no_finding(Way way) throws Exception {
        assertThat(start(way, host(way), Waivers.NONE)).isEqualTo(StartReview.NONE);
    }

    /** A run refuses the start itself, so the acceptance has to reach the check. */
    @ParameterizedTest
    @EnumSource
    void a_run_makes_the_start_only_if_its_hazard_is_accepted(StartCheck check) throws Exception {
        FakeMemberHost host = new FakeMemberHost();
        var _ = damage(check, host);
        String name = hazardName(check);
        Way way = wayThatRaises(check);

        assertOpenUntilAccepted(start(way, host, Waivers.NONE).notices().hazards(), name);

        host.accepted = Optional.of(Acceptances.of(List.of("etcd-learner")));
        assertThat(start(way, host, Waivers.NONE).denial()).isPresent();
        host.accepted = Optional.of(Acceptances.of(List.of(name)));
        assertThat(start(way, host, Waivers.NONE).denial()).isEmpty();
    }

    @ParameterizedTest
    @EnumSource
    void a_near_miss_is_no_hazard(StartCheck check) throws Exception {
        FakeMemberHost host = new FakeMemberHost();
        var _ = damage(check, host);
        makeHarmless(check, host);

        StartReview review = start(wayThatRaises(check), host, Waivers.NONE);

        assertThat(review.notices().hazards()).isEmpty();
        assertThat(review.notices().notes()).extracting(Note::name).doesNotContain("etcd-start-not-checked");
        assertThat(review.denial()).isEmpty();
    }

    /** Returns a way in which the fault raises the hazard of its check, and no other. */
    private static Way wayThatRaises(StartCheck check) {
        return switch (check) {
            case IMAGE -> Way.POD;
            case WAL_ENTRIES -> Way.ALL_MEMBERS; // elsewhere those releases are also too old
            case MANIFEST, PEER_URL, POD_PROBE -> Way.ETCD_START;
            default -> Way.SYSTEMD;
        };
    }

    private static String hazardName(StartCheck check) {
        return check == StartCheck.RELEASE ? "etcd-old-patch" : "etcd-start-" + check.id();
    }

    @Test
    void a_rollback_is_refused_unless_the_operator_has_accepted_the_hazard() throws Exception {
        FakeMemberHost host = host(Way.ROLLBACK);
        String symptom = damage(StartCheck.FORCE_NEW_CLUSTER, host);
        StartFindings findings = StartChecks.run(
                new Etcd(host, MemberAccess.DEFAULTS), MemberStart.of(Occasion.ROLLBACK, host.member()));

        assertThat(findings.toReview(inRun(host, Acceptances.NONE), Waivers.NONE, List.of())
                        .denial())
                .hasValueSatisfying(denied -> {
                    assertThat(denied.why()).contains(symptom);
                    assertThat(denied.help()).endsWith("--accept etcd-start-force-new-cluster");
                });
        assertThat(findings.refusal(inRun(host, Acceptances.of(List.of("etcd-start-force-new-cluster"))), Waivers.NONE))
                .isEmpty();
        assertThat(findings.refusal(inRun(host, Acceptances.NONE), new Waivers(Optional.of("force-new-cluster"))))
                .isEmpty();
    }

    private static HostAccess inRun(HostAccess host, Acceptances accepted) {
        return new ForwardingHost(host) {
            @Override
            public boolean proceedsDespite(Hazard hazard) {
                return accepted.applyTo(hazard).isAccepted();
            }
        };
    }

    @Test
    void each_occasion_and_each_class_that_starts_a_member_has_a_column() throws Exception {
        assertThat(Way.values()).extracting(way -> way.occasion).containsOnly(Occasion.values());
        Pattern starts = Pattern.compile("(supervisor\\(\\)|\\bstart)\\s*\\.start\\(|new MayStart\\(");
        List<String> starters = new ArrayList<>(List.of(""));
        try (Stream<Path> files = Files.walk(Path.of("src/main/java"))) {
            for (Path file : files.filter(Files::isRegularFile).toList()) {
                if (starts.matcher(Files.readString(file)).find()) {
                    starters.add(file.getFileName().toString().replace(".java", ""));
                }
            }
        }
        assertThat(Way.values()).extracting(way -> way.starter).hasSameElementsAs(starters);
    }

    @Test
    void the_manual_lists_every_check() throws Exception {
        assertThat(Files.readString(Path.of("../../docs/reference/start-checks.md")))
                .contains(Stream.of(StartCheck.values())
                        .map(check -> "\n| `" + check.id() + "` |")
                        .toList());
    }

    private static String decide(StartCheck check, Way way) throws Exception {
        FakeMemberHost host = host(way);
        String symptom = damage(check, host);
        StartReview review = start(way, host, Waivers.NONE);
        Optional<Hazard> hazard = review.notices().hazards().stream()
                .filter(raised -> raised.text().contains(symptom))
                .findFirst();
        if (hazard.isEmpty()) {
            return review.notices().notes().toString().contains(symptom) ? "W" : "-";
        }
        assertThat(hazard.get().name()).isEqualTo(hazardName(check));
        assertThat(hazard.get().isAccepted()).isFalse();
        assertThat(start(way, host, new Waivers(Optional.of(check.id())))
                        .notices()
                        .hazards())
                .contains(hazard.get().acceptedBy("etcd_waive_checks"));
        return "B";
    }

    private static FakeMemberHost host(Way way) {
        return new FakeMemberHost()
                .with(host -> host.style = switch (way) {
                    case CONTAINER -> FakeMemberHost.Style.CONTAINER;
                    case POD -> FakeMemberHost.Style.POD;
                    default -> FakeMemberHost.Style.UNIT;
                });
    }

    /** Gives the member the fault that a check finds, and returns a part of its message. */
    private static String damage(StartCheck check, FakeMemberHost host) throws Exception {
        return switch (check) {
            case FORCE_NEW_CLUSTER -> {
                host.option("force-new-cluster", "true");
                yield "removes all other members";
            }
            case DATA_DIR -> {
                host.option("data-dir", "/d/new");
                yield "data is in /d/data";
            }
            case WAL_DIR -> {
                host.option("wal-dir", "/d/new").answers.put("member/discovery/places.sh", "log /d/data/member/wal");
                yield "WAL is in /d/data/member/wal";
            }
            case DATA_MOUNT -> {
                host.answers.put("member/mount/mounts.sh", """
                        directory /d/data
                        resolved /d/data
                        exists yes
                        fstab /d defaults /dev/sdb
                        unit Id=etcd.service
                        unit RequiresMountsFor=/d/data
                        """);
                yield "its data in /d/data";
            }
            case BINARY -> {
                host.versions("3.6.14", "-").answers.put("member/start/try-binary.sh", "Exec format error");
                yield host.style == FakeMemberHost.Style.UNIT ? "does not run" : "not on the host";
            }
            case VERSION -> {
                host.versions("3.7.4", "3.6.14");
                yield "the downgrade is not enabled";
            }
            case V2_DATA -> {
                host.versions("3.5.33", "3.6.14").answers.put("member/discovery/last-request.sh", V2_REQUEST);
                yield "v2 keys";
            }
            case WAL_ENTRIES -> {
                host.versions("3.6.14", "3.7.1").answers.put("member/discovery/last-request.sh", V2_REQUEST);
                yield "crashes on WAL entries";
            }
            case ACCESS_CONTROL -> {
                host.versions("3.5.33", "3.4.45").option("next-cluster-version-compatible", "true").auth = true;
                yield "authentication is enabled";
            }
            case MANIFEST -> {
                host.style = FakeMemberHost.Style.POD;
                host.directives = "- --flag\n";
                yield "cannot use " + FakeMemberHost.MANIFEST;
            }
            case IMAGE -> {
                host.style = FakeMemberHost.Style.POD;
                host.discovered.add("next_image 3.6.14 previous");
                host.answers.put(FakeMemberHost.IMAGE_QUERY, "absent\nnot found");
                yield "cannot be pulled: not found";
            }
            case OPTIONS -> {
                host.option("election-timeout", "100");
                yield "five times the heartbeat";
            }
            case UNIT -> {
                host.directives = "EnvironmentFile=/gone\n";
                host.answers.put("member/start/unit-needs.sh", "file /gone");
                yield "/gone does not exist";
            }
            case DISK_SPACE -> {
                host.discovered.add("data_space 0 /d/data");
                yield "/d/data is full";
            }
            case LISTEN_URLS -> {
                host.answers.put("member/discovery/places.sh", "taken 2380 nginx");
                yield "nginx is already listening";
            }
            case PEER_URL -> {
                host.option("listen-peer-urls", "http://10.0.0.1:2390");
                yield "no longer listen";
            }
            case POD_PROBE -> {
                host.style = FakeMemberHost.Style.POD;
                host.alarms = List.of(new MemberAlarm(1, "NOSPACE"));
                yield "livenessProbe fails";
            }
            case FILES -> {
                useTls(host, Duration.ofDays(1));
                host.files.put(
                        "/d/key",
                        TestCa.selfSigned("member", Duration.ofDays(1)).key().getBytes(StandardCharsets.UTF_8));
                yield "does not match the certificate";
            }
            case CRL -> {
                useTls(host, Duration.ofDays(1));
                host.option("peer-crl-file", "/d/crl").files.put("/d/crl", "none".getBytes(StandardCharsets.UTF_8));
                yield "is not a CRL";
            }
            case PEER_TLS -> {
                useTls(host, Duration.ofDays(-1));
                yield "/d/cert expired";
            }
            case RELEASE -> {
                host.versions("3.5.33", "3.6.2");
                yield "too old a patch";
            }
        };
    }

    /** Changes a damaged member just enough for its start to do no harm. */
    private static void makeHarmless(StartCheck check, FakeMemberHost host) throws Exception {
        switch (check) {
            case FORCE_NEW_CLUSTER -> host.option("force-new-cluster", "false");
            case DATA_DIR -> {
                host.stopped = true;
                host.databases.put("/d/new", new TestDatabase(host.running, 100, 50, 3, false));
            }
            case WAL_DIR -> host.option("wal-dir", "/d/data/member/wal");
            case DATA_MOUNT ->
                host.answers.merge("member/mount/mounts.sh", "mounted /d xfs /dev/sdb\n", String::concat);
            case BINARY -> host.versions("3.6.14", "3.6.17").answers.clear();
            case VERSION -> host.versions("3.7.4", "3.7.5");
            case V2_DATA -> host.snapshot = "0000000000000002-0000000000000200.snap"; // later than the request
            case WAL_ENTRIES -> host.versions("3.6.14", "3.7.4");
            case ACCESS_CONTROL -> host.auth = false;
            case MANIFEST -> host.directives = "# - --flag\n";
            case IMAGE -> host.answers.put(FakeMemberHost.IMAGE_QUERY, "absent");
            case OPTIONS -> host.option("heartbeat-interval", "20");
            case UNIT -> host.answers.remove("member/start/unit-needs.sh");
            case DISK_SPACE -> host.discovered.set(0, "data_space 1024 /d/data");
            case LISTEN_URLS -> host.directives = "[Unit]\nConflicts=nginx.service\n";
            case PEER_URL -> host.option("listen-peer-urls", "http://10.0.0.1:2390,http://10.0.0.1:2380");
            case POD_PROBE -> host.alarms = List.of();
            case FILES, PEER_TLS -> useTls(host, Duration.ofDays(1));
            case CRL -> host.files.put("/d/crl", revocationList());
            case RELEASE -> host.versions("3.5.33", "3.6.14");
        }
    }

    private static byte[] revocationList() throws Exception {
        PrivateKey key = KeyPairGenerator.getInstance("EC").generateKeyPair().getPrivate();
        return new X509v2CRLBuilder(new X500Name("CN=member"), Date.from(Instant.EPOCH))
                .build(new JcaContentSignerBuilder("SHA256withECDSA").build(key))
                .getEncoded();
    }

    private static void useTls(FakeMemberHost host, Duration validity) throws Exception {
        TestCa.Identity pair = TestCa.selfSigned("member", validity);
        host.files.put("/d/cert", pair.certificate().getBytes(StandardCharsets.UTF_8));
        host.files.put("/d/key", pair.key().getBytes(StandardCharsets.UTF_8));
        host.option("listen-peer-urls", "https://10.0.0.1:2380")
                .option("peer-cert-file", "/d/cert")
                .option("peer-key-file", "/d/key")
                .option("peer-trusted-ca-file", "/d/cert");
    }

    private static StartReview start(Way way, FakeMemberHost host, Waivers waivers) throws Exception {
        Member member = host.member();
        MinorVersion minor = member.installedMinor().or(member::runningMinor).orElseThrow();
        return switch (way) {
            case SYSTEMD -> byTask(host, waivers, TestChanges.RESTART);
            case SERVICE -> byTask(host, waivers, TestChanges.of("ansible.builtin.service", RESTART));
            case STOP_THEN_START -> byTask(host, waivers, TestChanges.STOP, TestChanges.START);
            case COMMAND -> byTask(host, waivers, shell("systemctl daemon-reload && sudo systemctl restart etcd"));
            case REBOOT -> byTask(host, waivers, TestChanges.of("reboot", REBOOT));
            case CONTAINER -> byTask(host, waivers, shell("docker restart etcd"));
            case POD ->
                byTask(
                        host,
                        waivers,
                        TestChanges.edit(
                                FakeMemberHost.MANIFEST,
                                host.definition(),
                                host.definition() + "# edited\n",
                                new Disruption(new Disruption.Container("etcd"), Disruption.Extent.TEMPORARY)));
            case ETCD_START -> byTask(host, waivers, TestChanges.of("etcd.start", RESTART));
            case ETCD_REBOOT -> byTask(host, waivers, TestChanges.of("etcd.reboot", REBOOT));
            case ALL_MEMBERS ->
                byTask(
                        host,
                        waivers,
                        new PendingChange(
                                "etcd.expired_ca_restart",
                                List.of(OutageRestart.act(member, Optional.empty(), "")),
                                true));
            case BOOTSTRAP -> byTask(host, waivers, TestChanges.of("etcd.bootstrap", new MayStart(ETCD, false)));
            case ROLLBACK ->
                TestChanges.review(
                        host,
                        waivers,
                        TestChanges.upcoming(ServiceMember.Purpose.ROLLBACK, false, TestChanges.RESTART));
            case HEALTH -> directly(host, waivers, MemberStart.of(Occasion.HEALTH, member));
            case PREFLIGHT -> directly(host, waivers, MemberStart.ofPreflight(member, minor));
            case RESTORE -> directly(host, waivers, MemberStart.ofRestore(member, true));
            case NEW_MEMBER -> directly(host, waivers, MemberStart.ofNewMember(member, member.config(minor), minor));
        };
    }

    private static StartReview byTask(FakeMemberHost host, Waivers waivers, PendingChange... changes) throws Exception {
        return TestChanges.review(host, waivers, TestChanges.upcoming(ServiceMember.Purpose.PLAN, false, changes));
    }

    private static StartReview directly(FakeMemberHost host, Waivers waivers, MemberStart start) throws Exception {
        return StartChecks.run(new Etcd(host, MemberAccess.DEFAULTS), start).toReview(host, waivers, List.of());
    }
}
