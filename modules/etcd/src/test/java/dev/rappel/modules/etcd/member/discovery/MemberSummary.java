package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.format.config.MemberConfig;
import dev.rappel.modules.etcd.format.version.EtcdVersions;
import java.util.Comparator;
import java.util.List;
import java.util.TreeMap;

/** What the modules conclude about a member, as text without clocks or sizes. */
final class MemberSummary {
    private final StringBuilder text = new StringBuilder();

    static String of(Member member) {
        MemberSummary summary = new MemberSummary();
        summary.deployment(member);
        summary.installation(member);
        summary.configuration(member);
        return summary.text.toString();
    }

    private void deployment(Member member) {
        add("name", member.unit(), member.displayName(), member.accountUnit());
        add("host", member.host().node(), member.host().arch(), member.host().isRoot());
        add("supervisor", member.supervisor().getClass().getSimpleName());
        add("deployed", member.isDeployed());
        add("running", member.isRunning());
        add("starting", member.isStarting());
        add("down", member.activity().isDown());
        add("starts with host", member.startsWithHost());
        add("user", member.serviceSettings().user());
        add("dependents", member.dependents());
        add("start timeout", MemberTimeouts.toStart(member));
        add("refused", member.supervisor().refusal(member).isPresent());
        add("version change refused", member.supervisor().versionRefusal(member).isPresent());
        add("other units", member.host().otherInstances().units());
        member.process()
                .ifPresent(process -> add(
                        "process",
                        process.pid(),
                        process.exe(),
                        process.version(),
                        process.workingDirectory(),
                        process.owner(),
                        process.command().size(),
                        process.environment().size()));
        member.container()
                .ifPresent(container -> add(
                        "container",
                        container.lifecycle(),
                        container.current().name(),
                        ContainerDataCheck.ofEdit(member).isPresent()));
    }

    private void installation(Member member) {
        member.installation()
                .artifacts()
                .forEach((name, artifact) ->
                        add(name, artifact.location(), artifact.identity(), artifact.version(), artifact.kept()));
        member.binaries()
                .values()
                .forEach(binary -> binary.link().ifPresent(link -> add("link", link.path(), link.target())));
        new TreeMap<>(member.installation().staged())
                .forEach((version, names) -> add("staged", version, new TreeMap<>(names)));
        add("runs old binary", member.runsOldBinary());
    }

    private void configuration(Member member) {
        member.files().stream()
                .sorted(Comparator.comparing(MemberFile::role))
                .forEach(file -> add(
                        "file",
                        file.role(),
                        file.path(),
                        file.mode(),
                        file.owner(),
                        file.text().length(),
                        Math.round(file.changed() * 1000)));
        member.translatedFiles()
                .forEach(file -> add(
                        "translated",
                        file.minor(),
                        file.to(),
                        file.path(),
                        file.before().map(String::length),
                        file.lost()));
        add("runs old configuration", member.runsOldConfig());
        MemberConfig config = member.config(member.installedMinor().orElse(EtcdVersions.NEWEST));
        add("readable", config.parseError().isEmpty());
        add(
                "options",
                config.settings().stream()
                        .map(setting -> setting.name() + "=" + setting.value())
                        .sorted()
                        .toList());
        member.data()
                .forEach(data -> add("data", data.path(), data.isOpen(), data.dbBytes() > 0, data.freeBytes() > 0));
        add("data directory", member.dataDirectory(config).map(DataDirectory::path), member.hostPath("data-dir"));
    }

    private void add(String label, Object... values) {
        text.append(label).append(": ").append(List.of(values)).append('\n');
    }
}
