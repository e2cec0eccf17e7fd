package dev.rappel.modules.etcd.access.probe;

import dev.rappel.engine.module.ServiceInstance;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What runs a member on its host. */
public sealed interface Deployment {
    /** Returns the name under which plans and the host's notes refer to the member: that of its unit or manifest. */
    String name();

    State state();

    /** Returns this deployment as it will be once the member is stopped. */
    Deployment stopped();

    /** Returns the systemd unit that starts the member or its container. */
    default Optional<Unit> unit() {
        return Optional.empty();
    }

    /** Whether the member starts with its host. */
    enum Enablement {
        ENABLED,
        DISABLED,
        MASKED,
        /** Something else decides, as for a static or a generated unit. */
        OTHER
    }

    /** @param queued whether a job, or a boot that has not finished, is about to start or stop the member */
    record State(Activity activity, Enablement enablement, boolean queued) {
        State stopped() {
            return new State(Activity.STOPPED, enablement, queued);
        }
    }

    /**
     * A systemd unit. On its own, it runs a binary of the host, directly or through a wrapper script.
     *
     * @param needsReload whether its files differ from what systemd has loaded
     * @param invocation identifies its latest start; empty before systemd 232
     * @param instance that start, for detecting a later crash
     * @param dependents the active units that stop with it, for {@code DependentUnits}
     * @param misread a directive that Rappel reads differently from systemd
     */
    record Unit(
            String name,
            State state,
            Load load,
            boolean needsReload,
            String invocation,
            ServiceInstance instance,
            List<String> dependents,
            ServiceSettings settings,
            UnitRun run,
            Optional<String> misread)
            implements Deployment {
        public enum Load {
            LOADED,
            MASKED,
            /** Its file has been deleted since it started. */
            NOT_FOUND,
            INVALID
        }

        @Override
        public Optional<Unit> unit() {
            return Optional.of(this);
        }

        @Override
        public Unit stopped() {
            return new Unit(
                    name, state.stopped(), load, needsReload, invocation, instance, dependents, settings, run, misread);
        }

        public Unit withMisread(Optional<String> directive) {
            return new Unit(name, state, load, needsReload, invocation, instance, dependents, settings, run, directive);
        }
    }

    /**
     * A static pod.
     *
     * @param manifest its path in the kubelet's directory, also while it is parked
     * @param parked whether the manifest has been moved out of the kubelet's sight, to stop the member
     */
    record Pod(String manifest, State state, boolean parked, Node node) implements Deployment {
        /**
         * @param otherManifests the content of the other files in its directory that mention etcd, by name
         * @param distribution the Kubernetes distribution that owns the pod
         * @param apiServerRuns empty if the node has no API server. That of kubeadm fails while the member is down.
         */
        public record Node(
                boolean kubeletRuns,
                Map<String, String> otherManifests,
                Optional<String> distribution,
                Optional<Boolean> apiServerRuns) {}

        @Override
        public String name() {
            return manifest.substring(manifest.lastIndexOf('/') + 1);
        }

        public Pod withOtherManifests(Map<String, String> others) {
            return new Pod(
                    manifest,
                    state,
                    parked,
                    new Node(node.kubeletRuns, Map.copyOf(others), node.distribution, node.apiServerRuns));
        }

        @Override
        public Pod stopped() {
            return new Pod(manifest, state.stopped(), parked, node);
        }
    }

    /**
     * A Docker or Podman container.
     *
     * @param unit empty if only its engine restarts it
     * @param current if the unit creates it at each start and is down, only the engine and the last mounts are known
     * @param command how its engine will start it, if it exists but is stopped
     * @param volumes the directory of each of the engine's volumes, if the container does not exist
     */
    record Container(
            String name,
            State state,
            Optional<Unit> unit,
            EtcdContainer current,
            Optional<ContainerCommand> command,
            Map<String, String> volumes,
            ContainerImages images)
            implements Deployment {
        @Override
        public Container stopped() {
            return new Container(name, state.stopped(), unit.map(Unit::stopped), current, command, volumes, images);
        }
    }

    /**
     * The host has no unit, pod or container of this name. It may have an etcd inside a Kubernetes distribution; see
     * {@link OtherEtcdInstances}.
     *
     * @param parking where a Kubernetes node would have the manifest of a stopped pod
     */
    record Absent(String name, Optional<String> parking) implements Deployment {
        @Override
        public State state() {
            return new State(Activity.STOPPED, Enablement.OTHER, false);
        }

        @Override
        public Absent stopped() {
            return this;
        }
    }
}
