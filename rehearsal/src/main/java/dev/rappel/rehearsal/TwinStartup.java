package dev.rappel.rehearsal;

import dev.rappel.engine.module.Parallel;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.host.LabHosts;
import dev.rappel.lab.load.EtcdLogin;
import dev.rappel.lab.process.ProgressListener;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Function;

/** Turns booted, empty hosts into a twin. */
final class TwinStartup {
    private final Bundle bundle;
    private final Manifest manifest;
    private final LabHosts hosts;
    private final List<TwinMember> members;
    private final Duration timeout;
    private final ProgressListener progress;
    private final Map<String, List<String>> differences = new LinkedHashMap<>();

    TwinStartup(Bundle bundle, LabHosts hosts, Duration timeout, ProgressListener progress) throws Failure {
        this.bundle = bundle;
        this.manifest = bundle.manifest();
        this.hosts = hosts;
        this.members = TwinMember.of(manifest, hosts);
        this.timeout = timeout;
        this.progress = progress;
        members.forEach(member -> differences.put(member.name(), new ArrayList<>()));
    }

    Twin run(EtcdTools tools, Optional<EtcdLogin> login) throws Failure, InterruptedException {
        TwinIsolation isolation = new TwinIsolation(manifest);
        try (var step = progress.start("verifying the twin's isolation")) {
            isolation.verify(hosts, members);
            step.done();
        }
        TwinPki pki = TwinPki.create(hosts.directory().path(), manifest);
        var installer = new MemberInstaller(bundle, tools, pki, timeout);
        Map<String, TwinPki.KeyFiles> keys = new HashMap<>();
        for (TwinMember member : members) {
            keys.put(
                    member.name(),
                    pki.issue(member.captured().tls(), member.host().address()));
        }
        Function<TwinMember, TwinPki.KeyFiles> keysOf = member -> Objects.requireNonNull(keys.get(member.name()));
        try (var step = progress.start("installing production's files")) {
            Parallel.untilFailure(
                    members,
                    member -> note(
                            member.name(),
                            "%s is the lab's own file",
                            installer.install(member, keysOf.apply(member))));
            step.done();
        }
        restore(installer);
        ClusterStarter starter = new ClusterStarter(members, login, timeout);
        try (var step = progress.start("starting " + QuantityText.count(members.size(), "member"))) {
            // Again, now that the hosts have production's files.
            isolation.verify(hosts, members);
            starter.start(EtcdTools.lowestVersion(manifest), step)
                    .forEach((host, units) -> note(host, "the required unit %s is a stand-in", units));
            Parallel.untilFailure(
                    members,
                    member -> note(
                            member.name(),
                            "the unit's %s is not enforced on this machine",
                            TwinScripts.expect(
                                    member.script("limits", List.of(member.unit())),
                                    "cannot read the limits on the twin of " + member.name())));
            step.done();
        }
        Optional<EtcdLogin> ownLogin = Optional.empty();
        if (login.isPresent()) {
            ownLogin = Optional.of(starter.createUser(
                    "rappel-twin-" + UUID.randomUUID().toString().substring(0, 8)));
        }
        Parallel.untilFailure(
                members,
                member -> note(
                        member.name(),
                        "production's %s could keep a new cluster from forming, so the twin got it after its start",
                        installer.installDefects(member, keysOf.apply(member))));
        List<String> all = new ArrayList<>(TwinBlockers.byHosts(differences));
        ownLogin.ifPresent(
                user -> all.add("the twin has the additional etcd user " + user.user() + ", for the lab's clients"));
        TwinMetadata metadata = new TwinMetadata(manifest, ownLogin, List.copyOf(all));
        Twin twin = new Twin(hosts.directory(), members, metadata);
        TwinInventory.write(hosts.directory(), members, twin.clientFiles());
        metadata.save(hosts.directory().path());
        return twin;
    }

    private void restore(MemberInstaller installer) throws Failure, InterruptedException {
        // Another token gives the twin another cluster ID, so neither etcd nor Rappel can mistake it for production.
        String token = manifest.token() + "-twin-" + UUID.randomUUID();
        long size = manifest.snapshot().size();
        long total =
                size * manifest.members().stream().filter(m -> !m.learner()).count();
        AtomicLong sent = new AtomicLong();
        try (var step = progress.start("restoring the snapshot (" + QuantityText.size(size) + ")")) {
            Parallel.untilFailure(members, member -> {
                installer.restore(member, token, bytes -> {
                    long now = sent.addAndGet(bytes);
                    step.now(now < total ? now * 100 / total + "% copied" : "building the data directories");
                });
                return member;
            });
            step.done();
        }
    }

    private synchronized List<String> note(String host, String template, List<String> subjects) {
        subjects.forEach(subject ->
                differences.computeIfAbsent(host, _ -> new ArrayList<>()).add(template.replace("%s", subject)));
        return subjects;
    }
}
