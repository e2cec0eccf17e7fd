package dev.rappel.modules.etcd.host;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.etcd.version.MinorVersion;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A unit of systemd that starts etcd, itself or with a script around it. */
final class SystemdUnit implements Supervisor {
    /** The time that systemd itself takes, besides the waiting. */
    private static final Duration MARGIN = Duration.ofSeconds(60);

    @Override
    public Optional<HostProblem> refusal(DiscoveredMember member) {
        if (!member.isUnit()) {
            return Optional.of(VersionChangeCheck.noUnit(member));
        }
        if (member.property("UnitFileState").equals("masked")) {
            return Optional.of(
                    new HostProblem(
                            member.unit() + " is masked",
                            "run `systemctl unmask " + member.unit() + "`"));
        }
        return Optional.empty();
    }

    @Override
    public Disruption.Target target(DiscoveredMember member) {
        return new Disruption.Unit(member.unit());
    }

    @Override
    public Step start(DiscoveredMember member, MemberTimeouts limits) {
        return control(member, limits, member.process().isPresent() ? "restart" : "start");
    }

    @Override
    public Optional<Step> stop(DiscoveredMember member, MemberTimeouts limits) {
        return Optional.of(control(member, limits, "stop"));
    }

    @Override
    public Undo.Steps undoStart(DiscoveredMember member, MemberTimeouts limits) {
        // A member that did not run before is left as it was.
        return new Undo.Steps(
                List.of(control(member, limits, "stop")),
                member.process().isPresent()
                        ? List.of(control(member, limits, "back"))
                        : List.of());
    }

    private static Step control(DiscoveredMember member, MemberTimeouts limits, String how) {
        return MemberScripts.start(
                limits.together().plus(MARGIN),
                member.unit(),
                seconds(limits.start()),
                how,
                member.installed().map(VersionNumber::written).orElse(""),
                seconds(limits.stop()),
                member.process()
                        .flatMap(RollbackCompatibilityCheck::reads)
                        .map(MinorVersion::toString)
                        .orElse(""));
    }

    private static String seconds(Duration time) {
        return Long.toString(Math.max(1, time.toSeconds()));
    }

    @Override
    public Step watch(String name) {
        return MemberScripts.run("served.sh", MARGIN, name);
    }

    @Override
    public String log(String name) {
        return "journalctl -u " + name;
    }

    @Override
    public List<Step> beforeEdit(DiscoveredMember member) {
        return List.of();
    }

    @Override
    public ProgramReplacement programs(LocalReleaseCache releases) {
        return new BinaryReplacement(releases);
    }
}
