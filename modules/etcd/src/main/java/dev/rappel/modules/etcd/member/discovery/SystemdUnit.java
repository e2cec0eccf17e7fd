package dev.rappel.modules.etcd.member.discovery;

import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.module.Script;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ShellResource;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.Undo;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.text.syntax.ShellWords;
import dev.rappel.engine.value.Value;
import dev.rappel.engine.value.VersionNumber;
import dev.rappel.modules.BestEffortQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.etcd.access.probe.Activity;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.probe.ProbeScripts;
import dev.rappel.modules.etcd.access.survey.JournalExplainer;
import dev.rappel.modules.systemd.DependentUnits;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

/** A systemd unit that starts etcd, directly or through a wrapper script. */
public sealed class SystemdUnit implements Supervisor permits ContainerUnit {
    /** Extra time for systemd itself, on top of the member's timeouts. */
    private static final Duration MARGIN = Duration.ofSeconds(60);

    @Override
    public Optional<HostProblem> refusal(Member member) {
        if (!member.isDeployed()) {
            return Optional.of(VersionChangeCheck.noUnit(member));
        }
        if (member.deployment().state().enablement() == Deployment.Enablement.MASKED) {
            return Optional.of(
                    new HostProblem(member.unit() + " is masked", "run `systemctl unmask " + member.unit() + "`"));
        }
        return Optional.empty();
    }

    @Override
    public Optional<HostProblem> versionRefusal(Member member) {
        // The unit of k0s has an etcd binary, but unpacks it again at each start.
        return member.host()
                .otherInstances()
                .managed()
                .or(() -> Optional.of("k0s").filter(member.unit()::startsWith))
                .map(owner -> VersionOwner.refusal(owner, "upgrade " + owner + " itself: it manages its own etcd"))
                .or(() -> refusal(member));
    }

    @Override
    public Disruption.Target target(Member member) {
        return new Disruption.Unit(member.unit());
    }

    @Override
    public Step start(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, member.process().isPresent() ? "restart" : "start");
    }

    @Override
    public Step launch(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "launch");
    }

    @Override
    public Step startRestored(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "back");
    }

    @Override
    public Step stop(Member member, MemberTimeouts timeouts) {
        return control(member, timeouts, "stop");
    }

    @Override
    public Step disable(Member member, MemberTimeouts timeouts) {
        return new Step.Run(Script.of(
                ShellResource.library("durable-units.sh") + "systemctl disable --now -- \"$1\" && flush_unit_links",
                timeouts.stop().plus(MARGIN),
                new Value.Text(member.unit())));
    }

    @Override
    public Undo.Steps undoStart(Member member, MemberTimeouts timeouts) {
        // A member that was stopped before stays stopped.
        return new Undo.Steps(
                List.of(control(member, timeouts, "stop")),
                member.process().isPresent() ? List.of(startRestored(member, timeouts)) : List.of());
    }

    Step control(Member member, MemberTimeouts timeouts, String action) {
        return MemberScripts.start(
                timeouts.total().plus(MARGIN),
                member.unit(),
                seconds(timeouts.start()),
                action,
                member.installed().map(VersionNumber::written).orElse(""),
                seconds(timeouts.stop()));
    }

    private static String seconds(Duration time) {
        return Long.toString(Math.max(1, time.toSeconds()));
    }

    @Override
    public Step watch(String name) {
        return ScriptFactory.step(DependentUnits.LISTS + MemberDiscovery.text("served.sh"), MARGIN, name);
    }

    @Override
    public Script crashQuery(String name) {
        return ScriptFactory.reading(MemberDiscovery.text("crashed.sh"), name);
    }

    @Override
    public int staleCrashes() {
        return 0;
    }

    @Override
    public Failure crashFailure(HostAccess host, String name, String start, String why)
            throws Failure, InterruptedException {
        String lines = BestEffortQuery.output(host, ScriptFactory.reading(ProbeScripts.UNIT_LOG, name));
        return JournalExplainer.failure(
                host.name(), name, log(name), new ScriptResult(1, "why " + why + "\n" + lines, ""));
    }

    @Override
    public String startLog(String name) {
        return log(name);
    }

    @Override
    public String log(String name) {
        return MemberControls.ofUnit(name).log();
    }

    @Override
    public String describe(String name) {
        return name;
    }

    @Override
    public String definition(Member member) {
        return "systemctl cat " + member.unit();
    }

    @Override
    public String enableCommand(Member member) {
        return "systemctl enable " + member.unit();
    }

    @Override
    public List<Step> beforeEdit(Member member) {
        return List.of();
    }

    @Override
    public String startCommand(Member member) {
        String unit = ShellWords.quote(member.unit());
        boolean masked = member.deployment().state().enablement() == Deployment.Enablement.MASKED;
        // The operator may have edited the unit since, and a crash loop may reach its start limit at any time.
        return (masked ? "systemctl unmask " + unit + "; " : "systemctl daemon-reload; ")
                + (member.activity() == Activity.STOPPED ? "" : "systemctl reset-failed " + unit + "; ")
                + "systemctl " + (member.activity().isDown() ? "start" : "restart") + " " + unit + " --no-block";
    }

    @Override
    public String stopCommand(Member member) {
        return "systemctl stop " + ShellWords.quote(member.unit());
    }
}
