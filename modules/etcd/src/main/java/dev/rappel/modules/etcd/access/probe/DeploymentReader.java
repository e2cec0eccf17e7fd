package dev.rappel.modules.etcd.access.probe;

import dev.rappel.engine.module.ServiceInstance;
import dev.rappel.modules.etcd.access.probe.Deployment.Enablement;
import dev.rappel.modules.etcd.access.probe.Deployment.Unit.Load;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Map;
import java.util.Optional;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;

/** Interprets the facts of {@code deployment.sh}. */
public final class DeploymentReader {
    private final ProbeOutput facts;

    private DeploymentReader(ProbeOutput facts) {
        this.facts = facts;
    }

    /** @param unit the name that the probe was given, which may be an alias */
    public static Deployment read(ProbeOutput facts, String unit) {
        return new DeploymentReader(facts).deployment(unit);
    }

    private Deployment deployment(String requested) {
        if (facts.has("manifest")) {
            return pod();
        } else if (facts.has("standalone")) {
            return container(requested, standaloneState(), Optional.empty());
        }
        Deployment.Unit unit = unit(requested);
        if (facts.has("container")) {
            return container(unit.name(), unit.state(), Optional.of(unit));
        }
        // systemd remembers that a unit has failed, even once its file is gone.
        return unit.load() == Load.NOT_FOUND && unit.state().activity().isDown()
                ? new Deployment.Absent(unit.name(), facts.find("parking"))
                : unit;
    }

    private Deployment.Unit unit(String requested) {
        Map<String, String> properties = facts.pairs("property");
        UnaryOperator<String> property = name -> properties.getOrDefault(name, "");
        String id = properties.getOrDefault("Id", requested);
        return new Deployment.Unit(
                id,
                unitState(properties, property),
                switch (property.apply("LoadState")) {
                    case "loaded" -> Load.LOADED;
                    case "masked" -> Load.MASKED;
                    case "not-found" -> Load.NOT_FOUND;
                    default -> Load.INVALID;
                },
                property.apply("NeedDaemonReload").equals("yes") || facts.has("unloaded_files"),
                property.apply("InvocationID"),
                ServiceInstance.ofUnit(id, property),
                facts.all("dependent"),
                ServiceSettings.of(property),
                UnitRun.of(property),
                Optional.empty());
    }

    private Deployment.State unitState(Map<String, String> properties, UnaryOperator<String> property) {
        if (neverGetsReady(property)) {
            return new Deployment.State(Activity.RUNNING, enablement(properties), false);
        }
        return state(
                Activity.ofUnit(property.apply("ActiveState"), property.apply("SubState")),
                enablement(properties),
                !property.apply("Job").matches("0?"));
    }

    /**
     * Whether systemd waits forever for a notification that it ignores, because etcd is not the unit's main process.
     * The unit then says as little about the member as one of {@code Type=simple}.
     */
    private boolean neverGetsReady(UnaryOperator<String> property) {
        boolean awaitsNotification = property.apply("Type").equals("notify")
                && property.apply("SubState").equals("start")
                && property.apply("TimeoutStartUSec").matches("infinity|0");
        boolean isChild = facts.has("pid") && !facts.text("pid").equals(property.apply("MainPID"));
        return awaitsNotification && isChild && !property.apply("NotifyAccess").equals("all");
    }

    private Deployment.Pod pod() {
        Map<String, String> kubelet = facts.pairs("kubelet");
        Activity kubeletActivity = Activity.ofUnit(kubelet.getOrDefault("ActiveState", ""), "running");
        boolean parked = facts.has("parked");
        return new Deployment.Pod(
                facts.text("manifest"),
                state(
                        podActivity(kubeletActivity),
                        parked && !facts.has("returns_at_boot") ? Enablement.DISABLED : enablement(kubelet),
                        false),
                parked,
                new Deployment.Pod.Node(
                        kubeletActivity.isActive(),
                        facts.rows("other_manifest", 3)
                                .collect(Collectors.toUnmodifiableMap(
                                        row -> row[2].replaceFirst(".*/", ""),
                                        row -> new String(Base64.getDecoder().decode(row[1]), StandardCharsets.UTF_8))),
                        facts.find("distribution"),
                        facts.find("api_server").map("running"::equals)));
    }

    private Activity podActivity(Activity kubelet) {
        if (facts.has("parked")) {
            return facts.has("pid") || facts.has("stopping") ? Activity.STOPPING : Activity.STOPPED;
        } else if (facts.has("pid")) {
            return Activity.RUNNING;
        }
        // A kubelet starts every pod that has a manifest and no process.
        return kubelet.isActive() || kubelet == Activity.STARTING ? Activity.STARTING : Activity.STOPPED;
    }

    private Deployment.State standaloneState() {
        // Between two crashes there is no process, but the engine is about to start the next one.
        Activity withoutProcess = facts.section("container").text("status").matches("running|restarting|paused")
                ? Activity.STARTING
                : Activity.STOPPED;
        return state(facts.has("pid") ? Activity.RUNNING : withoutProcess, Enablement.ENABLED, false);
    }

    private Deployment.Container container(String name, Deployment.State state, Optional<Deployment.Unit> unit) {
        return new Deployment.Container(
                name,
                state,
                unit,
                EtcdContainer.of(facts).orElseThrow(),
                facts.has("cmdline") && !facts.has("pid")
                        ? Optional.of(ContainerCommand.of(facts.all("cmdline"), facts.all("environ")))
                        : Optional.empty(),
                facts.pairs("volume"),
                ContainerImages.of(facts));
    }

    private Deployment.State state(Activity activity, Enablement enablement, boolean hasJob) {
        boolean booting = facts.text("system").matches("initializing|starting");
        return new Deployment.State(activity, enablement, hasJob || (booting && enablement == Enablement.ENABLED));
    }

    private static Enablement enablement(Map<String, String> properties) {
        return switch (properties.getOrDefault("UnitFileState", "")) {
            case "enabled", "enabled-runtime" -> Enablement.ENABLED;
            case "disabled" -> Enablement.DISABLED;
            case "masked" -> Enablement.MASKED;
            default -> Enablement.OTHER;
        };
    }
}
