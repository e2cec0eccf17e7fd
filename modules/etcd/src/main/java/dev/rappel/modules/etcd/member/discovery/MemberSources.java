package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.modules.etcd.access.probe.ContainerCommand;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.format.config.ConfigSources;
import dev.rappel.modules.etcd.format.config.UnitCredentials;
import dev.rappel.modules.etcd.format.config.UnitSettings;
import dev.rappel.modules.etcd.member.discovery.MemberFile.Role;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Selects what a member's configuration is read from. */
record MemberSources(Member member) {
    ConfigSources sources() {
        if (!(member.deployment() instanceof Deployment.Container container)) {
            return sources(member.process().map(process -> running(process, variables(process))), Optional.empty());
        }
        Map<String, String> inputs = new HashMap<>(byPath(Role.SCRIPT));
        inputs.putAll(byPath(Role.CONTAINER_INPUT));
        Optional<ConfigSources.Running> stopped = container
                .command()
                .map(command -> new ConfigSources.Running(command.arguments(), command.environment(), "/", ""));
        String entrypoint =
                container.command().flatMap(ContainerCommand::entrypoint).orElse("");
        return sources(
                member.process()
                        .map(process -> running(process, process.environment()))
                        .or(() -> stopped),
                Optional.of(new ConfigSources.Container(inputs, !member.isOlderThanFiles(), entrypoint)));
    }

    private ConfigSources sources(
            Optional<ConfigSources.Running> process, Optional<ConfigSources.Container> container) {
        return new ConfigSources(
                member.unit(),
                files(Role.UNIT),
                files(Role.ENVIRONMENT),
                byPath(Role.CONFIG),
                process,
                specifiers(),
                byPath(Role.LINK),
                byPath(Role.SCRIPT),
                member.manifest(),
                container);
    }

    private static ConfigSources.Running running(EtcdProcess process, List<String> environment) {
        return new ConfigSources.Running(process.command(), environment, process.workingDirectory(), process.owner());
    }

    /**
     * Returns the process's environment variables that still apply. If a configuration file has changed since the
     * process started, variables that come or came from a file are omitted because they may be stale.
     */
    private List<String> variables(EtcdProcess running) {
        if (!member.isOlderThanFiles()) {
            return running.environment();
        }
        List<String> written = Stream.concat(
                        member.files().stream().map(MemberFile::text),
                        member.translatedFiles().stream().flatMap(p -> p.before().stream()))
                .toList();
        return running.environment().stream()
                .filter(v -> written.stream().noneMatch(t -> t.contains(name(v))))
                .toList();
    }

    private static String name(String variable) {
        return variable.substring(0, variable.indexOf('=') + 1);
    }

    private List<ConfigSources.TextFile> files(Role role) {
        return member.files().stream()
                .filter(t -> t.role() == role)
                .map(t -> new ConfigSources.TextFile(t.path(), t.text()))
                .toList();
    }

    private Map<String, String> byPath(Role role) {
        return member.files().stream()
                .filter(t -> t.role() == role)
                .collect(Collectors.toMap(MemberFile::path, MemberFile::text, (_, last) -> last));
    }

    UnitSettings unitSettings() {
        return new UnitSettings(files(Role.UNIT), specifiers());
    }

    private Map<String, String> specifiers() {
        String unit = member.unit();
        String node = member.host().node();
        String name = unit.endsWith(".service") ? unit.substring(0, unit.length() - 8) : unit;
        int at = name.indexOf('@');
        return Map.of(
                "H",
                node,
                "l",
                node.contains(".") ? node.substring(0, node.indexOf('.')) : node,
                "m",
                member.host().machine(),
                "n",
                unit,
                "N",
                name,
                "p",
                at < 0 ? name : name.substring(0, at),
                "i",
                at < 0 ? "" : name.substring(at + 1),
                "h",
                "/root",
                "d",
                UnitCredentials.directory(unit),
                "%",
                "%");
    }
}
