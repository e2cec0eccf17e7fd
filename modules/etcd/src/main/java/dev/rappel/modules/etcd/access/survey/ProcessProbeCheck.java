package dev.rappel.modules.etcd.access.survey;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.etcd.access.probe.Deployment;
import dev.rappel.modules.etcd.access.probe.DeploymentReader;
import dev.rappel.modules.etcd.access.probe.EtcdContainer;
import dev.rappel.modules.etcd.access.probe.MemberControls;
import dev.rappel.modules.etcd.access.probe.OtherEtcdInstances;
import dev.rappel.modules.etcd.access.probe.ProbeOutput;
import dev.rappel.modules.systemd.StartLimitHelp;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** Explains why a probe has not described the process of the member with this unit. */
record ProcessProbeCheck(String host, String unit, ProbeOutput facts) {
    void requireProcess(ScriptResult reply) throws Failure {
        if (facts.all("failed").contains("systemctl")) {
            throw unitUnknown();
        } else if (!reply.ok()) {
            throw unreadable(reply.err().strip());
        } else if (facts.has("exited") && facts.text("user").equals("0")) {
            // For other users, a process that /proc hides looks the same.
            throw Failure.of(Failure.Kind.FAILED, "etcd on " + host + " exited while it was being queried")
                    .help("see the member's log");
        } else if (facts.has("unreadable") || facts.has("exited")) {
            throw unreadable(
                    "permission denied for process " + facts.find("unreadable").orElse(facts.text("exited")));
        } else if (!facts.has("pid")) {
            throw withoutProcess(DeploymentReader.read(facts, unit));
        } else if (facts.all("cmdline").stream().skip(1).limit(1).anyMatch(Set.of("gateway", "grpc-proxy")::contains)) {
            // It would answer with the status of some member behind it.
            OtherEtcdInstances other = OtherEtcdInstances.of(facts);
            throw Failure.of(Failure.Kind.FAILED, "the member cannot be found")
                    .reason(MemberReason.PROCESS_NOT_FOUND)
                    .why("the unit " + unit + " runs etcd's "
                            + facts.all("cmdline").get(1) + ", not a member" + other.suffix())
                    .help(other.anyOnHost() ? other.help() : "remove this host from the inventory group");
        }
    }

    private Failure withoutProcess(Deployment deployment) {
        return switch (deployment) {
            case Deployment.Absent _ -> notFound(MemberReason.UNIT_NOT_FOUND);
            case Deployment.Unit own -> ofUnit(own);
            // The other process may be the pod's, which is just starting or exiting.
            case Deployment.Pod _
            when OtherEtcdInstances.of(facts).anyOnHost() -> notFound(MemberReason.PROCESS_NOT_FOUND);
            case Deployment.Pod pod ->
                notRunning(
                        "the static pod " + pod.manifest() + (pod.parked() ? " is stopped" : " has no process"),
                        "check: " + MemberControls.POD.log());
            case Deployment.Container container ->
                container.unit().map(this::ofUnit).orElseGet(() -> ofContainer(container.current()));
        };
    }

    private Failure ofUnit(Deployment.Unit own) {
        String mainPid = facts.pairs("property").get("MainPID");
        if (own.load() == Deployment.Unit.Load.NOT_FOUND) {
            return notFound(MemberReason.UNIT_NOT_FOUND);
        } else if (mainPid == null) {
            return unitUnknown();
        } else if (!mainPid.equals("0")) {
            return notFound(MemberReason.PROCESS_NOT_FOUND);
        } else if (own.state().activity().isActive()) {
            return Failure.of(Failure.Kind.FAILED, "the member cannot be found")
                    .reason(MemberReason.PROCESS_NOT_FOUND)
                    .why("the unit " + unit + " is active, but has no main process")
                    .help("set etcd_unit to the unit that runs etcd itself, or set etcd_endpoint");
        }
        String name = own.name().equals(unit) ? unit : own.name().replaceFirst("\\.service$", "");
        List<String> journal = facts.all("journal");
        Optional<String> reason = JournalExplainer.reason(journal);
        String statusHelp = "check: systemctl status " + name + StartLimitHelp.help(name, journal);
        // A package's unit is out of use beside the unit that runs the member.
        boolean unused = own.state().enablement() == Deployment.Enablement.DISABLED
                || own.state().enablement() == Deployment.Enablement.MASKED;
        OtherEtcdInstances others = OtherEtcdInstances.of(facts);
        String help = reason.flatMap(ExitExplainer::help).orElse(statusHelp);
        if (others.anyOnHost()) {
            help = "if that is this cluster's member, " + others.help() + "; otherwise " + help;
        } else if (reason.isEmpty() && unused) {
            help += "; set etcd_unit if the unit has another name";
        }
        return notRunning(
                "the unit " + name + " has no process"
                        + own.run()
                                .whyStopped()
                                .or(() -> reason)
                                .map(text -> ": " + text)
                                .orElse("") + others.suffix(),
                help);
    }

    private Failure ofContainer(EtcdContainer stopped) {
        return notRunning(
                "the container " + stopped.name() + " has no etcd process",
                "check: "
                        + MemberControls.ofContainer(stopped.engine(), stopped.name())
                                .log() + "; if another container has replaced it, set etcd_unit to its name");
    }

    /** There is no fallback to the default address, at which another cluster may be listening. */
    private Failure notFound(MemberReason reason) {
        OtherEtcdInstances other = OtherEtcdInstances.of(facts);
        return Failure.of(Failure.Kind.FAILED, "the member cannot be found")
                .reason(reason)
                .why(other.why(unit, reason == MemberReason.PROCESS_NOT_FOUND))
                .help(other.help());
    }

    private Failure notRunning(String why, String help) {
        return Failure.of(Failure.Kind.FAILED, "etcd is not running on " + host)
                .reason(MemberReason.NOT_RUNNING)
                .why(why)
                .help(help);
    }

    private Failure unreadable(String why) {
        return Failure.of(Failure.Kind.REFUSED, "the configuration of etcd on " + host + " cannot be read")
                .reason(MemberReason.NO_PERMISSION)
                .why(why)
                .help("run the task with `become: true`, or set etcd_endpoint");
    }

    private Failure unitUnknown() {
        return Failure.of(Failure.Kind.FAILED, "cannot query the unit " + unit + " on " + host)
                .why("systemctl show did not respond")
                .help("check: systemctl status " + unit + "; without systemd, set etcd_endpoint");
    }
}
