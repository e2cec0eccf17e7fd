package dev.rappel.modules.kubernetes;

import dev.rappel.engine.value.DefaultFromVariable;
import dev.rappel.engine.value.DefaultValue;
import dev.rappel.engine.value.Doc;
import dev.rappel.engine.value.ExampleValue;
import java.time.Duration;
import java.util.List;

/** Arguments of {@code kubernetes.restart}. */
public record RestartArguments(
        @Doc("The component: `kube-apiserver`, `kube-controller-manager` or `kube-scheduler`.")
        @DefaultValue("kube-apiserver")
        @ExampleValue("kube-scheduler")
        String component,

        @Doc(
                "Files on the host; the component is restarted if one of them has changed since it started. An API server's `--etcd-cafile` is always watched.")
        @DefaultValue("[]")
        @ExampleValue("[/etc/kubernetes/audit-policy.yaml]")
        List<String> watch,

        @Doc("Whether to restart the component even if no file has changed.")
        @DefaultValue("false")
        @ExampleValue("true")
        boolean always,

        @Doc("How long to wait for the new process and, for an API server, until it is ready.")
        @DefaultFromVariable("kubernetes_ready_timeout")
        @DefaultValue("5m")
        @ExampleValue("10m")
        Duration timeout) {
    private static final List<String> COMPONENTS =
            List.of(ApiServerHost.BINARY, "kube-controller-manager", "kube-scheduler");

    public RestartArguments {
        watch = List.copyOf(watch);
        if (!COMPONENTS.contains(component)) {
            throw new IllegalArgumentException("`component` must be one of " + String.join(", ", COMPONENTS));
        }
        if (!watch.stream().allMatch(path -> path.startsWith("/"))) {
            throw new IllegalArgumentException("`watch` must hold absolute paths");
        }
    }
}
