package dev.rappel.modules.etcd.change;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import dev.rappel.engine.host.RunAs;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.FileContent;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Module;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.ssh.HostConnections;
import dev.rappel.engine.ssh.config.SshTarget;
import dev.rappel.engine.ssh.keys.KeyPassphraseSource;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.lab.cluster.ClusterSpec;
import dev.rappel.lab.cluster.ConfigStyle;
import dev.rappel.lab.cluster.LabCluster;
import dev.rappel.lab.host.DockerCli;
import dev.rappel.lab.host.HostSpec;
import dev.rappel.lab.host.LabHost;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.process.CacheDirectory;
import dev.rappel.lab.process.ProgressListener;
import dev.rappel.lab.release.EtcdVersion;
import dev.rappel.lab.release.Release;
import dev.rappel.lab.release.ReleaseArch;
import dev.rappel.lab.release.ReleaseStore;
import dev.rappel.modules.etcd.access.survey.MemberAccess;
import dev.rappel.modules.etcd.change.binary.ArchiveOptions;
import dev.rappel.modules.etcd.change.binary.BinaryArguments;
import dev.rappel.modules.etcd.change.binary.BinaryModule;
import dev.rappel.modules.etcd.change.binary.LocalReleaseCache;
import dev.rappel.modules.etcd.change.options.ConfigTranslationArguments;
import dev.rappel.modules.etcd.change.options.ConfigTranslationModule;
import dev.rappel.modules.etcd.change.restart.MemberRestartArguments;
import dev.rappel.modules.etcd.change.restart.MemberRestartModule;
import dev.rappel.modules.etcd.change.restart.RestartNeed;
import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.MinorVersion;
import dev.rappel.modules.etcd.guard.DefaultGuardSettings;
import dev.rappel.modules.etcd.guard.EtcdGuard;
import dev.rappel.modules.etcd.member.discovery.BinaryVersionCache;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import dev.rappel.modules.etcd.member.discovery.StagingOptions;
import dev.rappel.modules.etcd.member.discovery.VersionChangeCheck;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import dev.rappel.testkit.Rounds;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * Reads, reconfigures, restarts, breaks and rolls back a real member in each configuration style.
 */
@LabTest
@Tag("modules")
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
final class MemberModulesIT {
    private static final String LAB = LabName.of("etcdconf");
    private static final ProgressListener QUIET = what -> new ProgressListener.Step() {
        @Override
        public void done() {}

        @Override
        public void done(String outcome) {}
    };
    private static final VersionNumber V36 = VersionNumber.parse("3.6.18").orElseThrow();

    private static final Duration TIMEOUT = Duration.ofSeconds(60);
    private static final String SHOW = "systemctl show slow -p ActiveState,NRestarts,TimeoutStartUSec,NeedDaemonReload";

    private final CacheDirectory cache = CacheDirectory.ofThisUser();
    private final EtcdGuard guard = new EtcdGuard();
    private final GuardSettings settings = new DefaultGuardSettings();
    private DockerCli docker;
    private LabHosts hosts;
    private LabHost machine;
    private HostConnections links;
    private HostAccess host;
    private Release old;
    private Release next;

    @BeforeAll
    void up() throws Failure, InterruptedException {
        docker = DockerCli.ready(cache, QUIET);
        LabHosts.down(docker, cache, LAB, QUIET);
        hosts = LabHosts.up(docker, cache, LAB, List.of(HostSpec.standard("n1")), QUIET);
        machine = hosts.targets().getFirst();
        String config = hosts.directory().sshConfig().toString();
        links = HostConnections.open(
                List.of(SshTarget.of(machine.name(), machine.name()).withArguments(List.of("-F", config))),
                KeyPassphraseSource.NONE);
        host = links.to(machine.name(), RunAs.of("root"));
        ReleaseStore store = ReleaseStore.ofThisUser();
        old = store.get(new EtcdVersion(3, 7, 5), ReleaseArch.current(), QUIET);
        next = store.get(new EtcdVersion(3, 6, 18), ReleaseArch.current(), QUIET);
    }

    @AfterAll
    void down() throws Failure, InterruptedException {
        if (links != null) {
            links.close();
        }
        if (docker != null) {
            LabHosts.down(docker, cache, LAB, QUIET);
        }
    }

    /** Starts a single-member cluster with a feature gate that 3.6 does not support. */
    private void boot(ConfigStyle style) throws Exception {
        ClusterSpec spec = ClusterSpec.of(1, old.version())
                .style(style)
                .flag("feature-gates", "FastLeaseKeepAlive=true,InitialCorruptCheck=true");
        LabCluster.start(spec, List.of(machine), old, hosts.directory().path().resolve(style.word()), QUIET);
        host.run(Script.of("rm -rf /var/lib/rappel", Duration.ofSeconds(9)));
    }

    @ParameterizedTest
    @EnumSource(
            value = ConfigStyle.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KUBEADM", "DOCKER", "PODMAN"})
    void a_member_is_changed_and_a_binary_that_does_not_serve_is_rolled_back(ConfigStyle style) throws Exception {
        boot(style);

        ModuleCall<ConfigTranslationArguments> config = config("3.7", "3.6.18");
        Member before = observe(new ConfigTranslationModule(BinaryVersionCache.none()), config);
        assertThat(before.isRunning()).isTrue();
        assertThat(before.installed().map(VersionNumber::written)).contains("3.7.5");
        MemberConfig read = before.config(new MinorVersion(3, 7));
        assertThat(read.parseError()).isEmpty();
        assertThat(before.dataDirectory(read)).isPresent();
        assertThat(VersionChangeCheck.of(
                        before,
                        new MinorVersion(3, 7),
                        new MinorVersion(3, 6),
                        VersionNumber.parse("3.6.18").orElseThrow(),
                        2.5))
                .isEmpty();

        MemberRestartModule starts = new MemberRestartModule(BinaryVersionCache.none());
        ModuleCall<MemberRestartArguments> start = ModuleCall.of(start());
        assertThat(starts.diff(observe(starts, start), start)).isInstanceOf(Change.None.class);

        BinaryModule binaries = new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache());
        done(binaries, binary(true));
        Undo configBack = done(new ConfigTranslationModule(BinaryVersionCache.none()), config);
        done(starts, start);
        Member gone = observe(new ConfigTranslationModule(BinaryVersionCache.none()), config);
        assertThat(gone.isRunning()).isTrue();
        assertThat(gone.process().orElseThrow().command().toString()
                        + gone.process().get().environment())
                .doesNotContain("FastLeaseKeepAlive");

        Value.MapValue checkpoint = guard.checkpoint(host, settings).orElseThrow();
        Undo binaryBack = done(binaries, binary(false));
        Value.MapValue tooOld = guard.checkpoint(host, settings).orElseThrow();
        RestartNeed stale = observe(starts, start);
        assertThat(stale.oldBinary()).isTrue();
        Change.Some<RestartNeed> change = (Change.Some<RestartNeed>) starts.diff(stale, start);
        Failure failure = catchThrowableOfType(
                Failure.class, () -> starts.act(host, start, change.acts().getFirst()));
        assertThat(failure).isNotNull();
        assertThat(failure.why()).contains("exited right after starting").contains("3.7.0");

        Undo.Steps startBack = (Undo.Steps) starts.undo(stale, start, change);
        assertThat(denial(checkpoint)).isEmpty();
        assertThat(denial(tooOld)).contains(GuardVerdict.Reason.DATA_UNREADABLE);
        undo(startBack.steps());
        undo(((Undo.Steps) binaryBack).steps());
        undo(((Undo.Steps) configBack).steps());
        undo(startBack.then());

        Member after = observe(new ConfigTranslationModule(BinaryVersionCache.none()), config);
        assertThat(after.isRunning()).isTrue();
        assertThat(after.process().orElseThrow().version().map(VersionNumber::written))
                .contains("3.7.5");
        assertThat(texts(after)).isEqualTo(texts(before));

        String data = before.dataDirectory(read).orElseThrow().path();
        var _ = outputOf("systemctl stop etcd; mv %1$s/member %1$s/moved".formatted(data));
        assertThat(denial(checkpoint)).contains(GuardVerdict.Reason.DATA_MOVED);
    }

    private Optional<GuardVerdict.Reason> denial(Value.MapValue checkpoint) throws Exception {
        return guard.canRevertTo(host, checkpoint, settings) instanceof GuardVerdict.Denied denied
                ? Optional.of(denied.reason())
                : Optional.empty();
    }

    @Test
    void an_interrupted_member_is_back_only_when_it_serves() throws Exception {
        boot(ConfigStyle.FLAGS);
        ServiceMember member = guard.findMember(host, "etcd.service", Optional.empty(), settings)
                .orElseThrow();
        assertThat(member.awaitBack(host)).isTrue();

        var _ = outputOf("systemctl kill -s STOP etcd");
        assertThatThrownBy(() -> member.awaitBack(host)).isInstanceOf(Failure.class);

        var _ = outputOf("systemctl stop etcd");
        assertThat(member.awaitBack(host)).isFalse();
    }

    /** A layout that selects the version with a {@code current} symlink is preserved. */
    @Test
    void a_version_symlink_is_switched_and_rolled_back() throws Exception {
        boot(ConfigStyle.FLAGS);
        String shown = "readlink /opt/etcd/current /usr/local/bin/etcd; etcdctl version | head -n 1";
        var _ = outputOf("""
            mkdir -p /opt/etcd/v3.7.5
            mv /usr/local/bin/etcd* /opt/etcd/v3.7.5
            ln -s v3.7.5 /opt/etcd/current
            for p in etcd etcdctl etcdutl; do ln -s /opt/etcd/current/$p /usr/local/bin/$p; done
            """);
        try {
            BinaryModule binaries = new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache());
            Undo back = done(binaries, binary(false));
            assertThat(outputOf(shown)).isEqualTo("v3.6.18\n/opt/etcd/current/etcd\netcdctl version: 3.6.18\n");
            undo(((Undo.Steps) back).steps());
            assertThat(outputOf(shown)).isEqualTo("v3.7.5\n/opt/etcd/current/etcd\netcdctl version: 3.7.5\n");
        } finally {
            var _ = outputOf("mv -f /opt/etcd/v3.7.5/etcd* /usr/local/bin; rm -r /opt/etcd");
        }
    }

    /**
     * Such a member serves reads, but continuing the roll would leave the cluster rejecting writes.
     */
    @Test
    void a_start_fails_when_the_data_exceeds_the_quota() throws Exception {
        boot(ConfigStyle.FLAGS);
        String directory = "/etc/systemd/system/etcd.service.d";
        machine.exec(
                "mkdir -p %1$s && printf '[Service]\\nEnvironment=ETCD_QUOTA_BACKEND_BYTES=9000\\n' > %1$s/quota.conf && systemctl daemon-reload"
                        .formatted(directory));
        try {
            MemberRestartModule starts = new MemberRestartModule(BinaryVersionCache.none());
            ModuleCall<MemberRestartArguments> start = ModuleCall.of(start());
            var change = (Change.Some<RestartNeed>) starts.diff(observe(starts, start), start);
            assertThatThrownBy(() -> starts.act(host, start, change.acts().getFirst()))
                    .hasMessageContaining("n1: alarm NOSPACE");
        } finally {
            machine.exec("rm " + directory + "/quota.conf && systemctl daemon-reload");
        }
    }

    /** Options that 3.6 lacks are removed by the downgrade and restored by the rollback. */
    @ParameterizedTest
    @EnumSource(
            value = ConfigStyle.class,
            mode = EnumSource.Mode.EXCLUDE,
            names = {"KUBEADM", "DOCKER", "PODMAN"})
    void a_configuration_comes_back_as_it_was(ConfigStyle style) throws Exception {
        boot(style);
        ModuleCall<ConfigTranslationArguments> down = config("3.7", "3.6.18");
        ModuleCall<ConfigTranslationArguments> up = config("3.6", "3.7.5");
        ConfigTranslationModule configs = new ConfigTranslationModule(BinaryVersionCache.none());
        Member before = observe(configs, down);
        done(new BinaryModule(BinaryVersionCache.none(), new LocalReleaseCache()), binary(true));
        done(configs, down);
        assertThat(texts(observe(configs, up))).isNotEqualTo(texts(before));
        done(configs, up);
        assertThat(texts(observe(configs, up))).isEqualTo(texts(before));
        // A file that was edited meanwhile is translated instead of restored, with a message.
        done(configs, down);
        host.run(Script.of(
                "echo '# mine' >> \"$1\"",
                Duration.ofSeconds(9),
                new Value.Text(observe(configs, up).translatedFiles().getLast().path())));
        Member mine = observe(configs, up);
        assertThat(configs.message(mine, up)).isPresent();
    }

    /** The unit's three-second start timeout is extended for the duration of the start. */
    @Test
    void a_start_that_takes_longer_than_its_unit_allows_is_given_time() throws Exception {
        host.run(Script.of("""
            printf '#!/bin/sh\nsleep 6\nsystemd-notify --ready\nexec sleep 1000\n' > /usr/local/bin/slow
            chmod 755 /usr/local/bin/slow
            printf '[Service]\nType=notify\nNotifyAccess=all\nTimeoutStartSec=3\nExecStart=/usr/local/bin/slow\n' \
              > /etc/systemd/system/slow.service
            systemctl daemon-reload
            """, Duration.ofSeconds(9)));
        var _ = MemberScripts.one(host, "slow", MemberScripts.start(TIMEOUT, "slow.service", "30", "start"));
        assertThat(host.run(Script.of(SHOW, TIMEOUT)).out())
                .contains("ActiveState=active", "NRestarts=0", "TimeoutStartUSec=3s");
        assertThat(tooSlow("restart").why()).contains("it did not become ready within 4s");
        assertThat(host.run(Script.of(SHOW, TIMEOUT)).out())
                .contains("ActiveState=inactive", "TimeoutStartUSec=3s", "NeedDaemonReload=no");

        assertThat(tooSlow("back").why()).contains("the unit is still starting");
        // The timeout override is removed even though nothing waits for the start any more.
        var _ = outputOf(
                "timeout 20 sh -c 'until systemctl show slow | grep -q TimeoutStartUSec=3s;" + " do sleep 0.1; done'");
        assertThat(outputOf(SHOW))
                .contains("ActiveState=active", "NRestarts=0", "TimeoutStartUSec=3s", "NeedDaemonReload=no");
    }

    @Test
    void a_restart_may_outlast_its_blocking_wait_and_one_that_systemd_refuses_fails() throws Exception {
        var _ = outputOf("""
            printf '%s\\n' '[Service]' 'ExecStart=/bin/sleep 1000' 'ExecStop=/bin/sleep 6' \
              'ExecStartPre=/bin/sh -c "echo start >> /run/lingering"' > /etc/systemd/system/lingering.service
            systemctl daemon-reload
            systemctl start lingering
            """);
        Step restart = MemberScripts.start(TIMEOUT, "lingering.service", "20", "restart");
        String state = "cat /run/lingering; systemctl is-active lingering";

        var _ = MemberScripts.one(host, "lingering", restart);
        assertThat(outputOf(state)).isEqualTo("start\nstart\nactive\n");

        var _ = outputOf("printf '[Unit]\nRefuseManualStop=yes\n' >> /etc/systemd/system/lingering.service");
        assertThat(catchThrowableOfType(Failure.class, () -> MemberScripts.one(host, "lingering", restart)))
                .isNotNull();
        assertThat(outputOf(state)).isEqualTo("start\nstart\nactive\n");
    }

    /** Allows four seconds for a start that takes six. */
    private Failure tooSlow(String how) {
        Step start = MemberScripts.start(TIMEOUT, "slow.service", "4", how);
        return catchThrowableOfType(Failure.class, () -> MemberScripts.one(host, "slow", start));
    }

    /** For example, kube-apiserver and flanneld may require the local member. */
    @Test
    void dependent_units_are_restarted_even_after_a_failed_start() throws Exception {
        var _ = host.run(Script.of("""
            printf '#!/bin/sh\n[ ! -e /run/broken ] || exit 1\nsystemd-notify --ready\nexec sleep 1000\n' \
              > /usr/local/bin/needed
            chmod 755 /usr/local/bin/needed
            cd /etc/systemd/system
            printf '[Service]\nType=notify\nNotifyAccess=all\nExecStart=/usr/local/bin/needed\n' > needed.service
            unit() { printf '[Unit]\n%s\n[Service]\nExecStart=/bin/sleep 1000\n' "$2" > "$1.service"; }
            unit first 'Requires=needed.service\nAfter=needed.service'
            unit second 'BindsTo=first.service\nAfter=first.service'
            unit third 'PartOf=needed.service'
            unit idle 'Requires=needed.service'
            systemctl daemon-reload
            systemctl start needed first second third
            echo '# edited' >> needed.service
            """, TIMEOUT));
        String states = "systemctl is-active needed first second third idle | tr '\\n' ' '";
        String running = "active active active active inactive ";
        assertThat(outputOf(states)).isEqualTo(running);
        assertThat(outputOf("systemctl show needed -p NeedDaemonReload")).contains("=yes");

        var _ = MemberScripts.one(host, "needed", started("restart"));
        assertThat(outputOf(states)).isEqualTo(running);
        assertThat(outputOf("systemctl show needed -p NeedDaemonReload")).contains("=no");

        var _ = outputOf("touch /run/broken");
        Failure failure =
                catchThrowableOfType(Failure.class, () -> MemberScripts.one(host, "needed", started("restart")));
        assertThat(failure.why()).contains("it exited right after starting");
        assertThat(outputOf(states)).isEqualTo("failed inactive inactive inactive inactive ");

        var _ = MemberScripts.one(host, "needed", started("stop"));
        var _ = outputOf("rm /run/broken");
        var _ = MemberScripts.one(host, "needed", started("start"));
        assertThat(outputOf(states)).isEqualTo(running);
    }

    private static Step started(String how) {
        return MemberScripts.start(TIMEOUT, "needed.service", "20", how);
    }

    private String outputOf(String command) throws Failure, InterruptedException {
        return host.run(Script.of(command, TIMEOUT)).out();
    }

    private static List<String> texts(Member member) {
        return member.files().stream()
                .map(t -> t.path() + " " + t.mode() + " " + t.owner() + "\n" + t.text())
                .toList();
    }

    private static MemberRestartArguments start() {
        return new MemberRestartArguments(
                Optional.of(Duration.ofSeconds(30)),
                false,
                false,
                Optional.empty(),
                Optional.empty(),
                MemberAccess.DEFAULTS);
    }

    private ModuleCall<BinaryArguments> binary(boolean stage) throws Exception {
        return new ModuleCall<>(
                new BinaryArguments(
                        V36,
                        Optional.of(next.archive().toString()),
                        stage,
                        false,
                        Optional.empty(),
                        Optional.empty(),
                        "etcd",
                        ArchiveOptions.DEFAULT,
                        StagingOptions.DEFAULT),
                Map.of(),
                Map.of(),
                Map.of("archive", new FileContent.Local(next.archive(), next.sha256(), Files.size(next.archive()))),
                Set.of(),
                Optional.empty());
    }

    private static ModuleCall<ConfigTranslationArguments> config(String from, String to) {
        return ModuleCall.of(new ConfigTranslationArguments(
                "etcd", VersionNumber.parse(from), VersionNumber.parse(to).orElseThrow(), true));
    }

    /** Applies the change, asserts that nothing is left to do, and returns its rollback. */
    private <A extends Record, S> Undo done(Module<A, S> module, ModuleCall<A> call) throws Exception {
        S before = observe(module, call);
        Change<S> change = module.diff(before, call);
        assertThat(change).as(module.spec().name()).isInstanceOf(Change.Some.class);
        Change.Some<S> some = (Change.Some<S>) change;
        for (Act act : some.acts()) {
            module.act(host, call, act);
        }
        assertThat(module.diff(observe(module, call), call))
                .as(module.spec().name())
                .isInstanceOf(Change.None.class);
        return module.undo(before, call, some);
    }

    private void undo(List<Step> steps) throws Exception {
        for (Step step : steps) {
            Rounds.take(host, step);
        }
    }

    private <A extends Record, S> S observe(Module<A, S> module, ModuleCall<A> call) throws Exception {
        return switch (module.observe(call)) {
            case ObservationMethod.Scripted<S>(var script, var reader) -> reader.read(host.run(script));
            case ObservationMethod.Direct<S>(var look) -> look.at(host);
            case ObservationMethod.Known<S>(S state) -> state;
        };
    }
}
