package dev.rappel.modules.etcd.job.membership;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.format.config.ReferencedFiles;
import dev.rappel.modules.etcd.format.config.UnitSandbox;
import dev.rappel.modules.etcd.member.discovery.DataDirectory;
import dev.rappel.modules.etcd.member.discovery.Member;
import dev.rappel.modules.etcd.member.discovery.MemberScripts;
import java.util.List;

/**
 * Where a member stores its data on its host.
 *
 * @param data the data directory; empty if unknown
 * @param wal the WAL directory; empty unless it is separate
 */
record DataDirectories(String data, String wal) {
    DataDirectories {
        data = data.replaceFirst("/+$", "");
    }

    static DataDirectories of(Member member) {
        String data = switch (member.deployment()) {
            case Deployment.Pod _ -> member.hostPath("data-dir").orElse("");
            case Deployment.Unit _, Deployment.Container _, Deployment.Absent _ ->
                member.installedMinor()
                        .map(member::config)
                        .flatMap(member::dataDirectory)
                        .map(DataDirectory::path)
                        .orElse("");
        };
        return new DataDirectories(
                data,
                member.hostPath("wal-dir").filter(wal -> wal.startsWith("/")).orElse(""));
    }

    /** Returns the directories of a new member whose template has these options. */
    static DataDirectories of(ReferencedFiles template, NameAndAddressMapping mapping) {
        return new DataDirectories(
                template.dataDir().map(mapping::path).orElse(""),
                template.path("wal-dir").map(mapping::path).orElse(""));
    }

    /** Returns where a dynamic user's data is stored even if the links to it are missing; systemd restores those. */
    DataDirectories inPrivate(UnitSandbox sandbox) {
        return new DataDirectories(
                sandbox.privatePath(data).orElse(""), sandbox.privatePath(wal).orElse(""));
    }

    /** Returns the directories that currently hold data. */
    List<String> held(HostAccess host) throws Failure, InterruptedException {
        return SafetyQuery.of(
                        "for existing etcd data", ScriptFactory.text(DataDirectories.class, "holds.sh"), data, wal)
                .lines(host);
    }

    /** Returns the step that moves the data to {@link #kept}, and prints that directory. */
    Step moveAside() {
        return ScriptFactory.step(
                MemberScripts.REQUIRE_CLOSED + "require_closed \"$1\" \"$2\" || exit\n"
                        + ScriptFactory.text(DataDirectories.class, "aside.sh"),
                data,
                wal,
                keptPrefix());
    }

    String kept() {
        return keptPrefix() + "*";
    }

    private String keptPrefix() {
        return data.isEmpty() ? wal + "/removed-" : data + "/member.removed-";
    }
}
