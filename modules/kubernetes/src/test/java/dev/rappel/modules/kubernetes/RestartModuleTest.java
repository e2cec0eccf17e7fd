package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Change;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ModuleCall;
import dev.rappel.engine.module.ObservationMethod;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class RestartModuleTest {
    private final RestartModule module = new RestartModule();

    @TempDir
    Path root;

    private static ModuleCall<RestartArguments> call(String component, boolean always, String... watch) {
        return ModuleCall.of(new RestartArguments(component, List.of(watch), always, Duration.ofMinutes(1)));
    }

    private RestartModule.State observe(FakeNode node, ModuleCall<RestartArguments> call) throws Exception {
        var observation = (ObservationMethod.Scripted<RestartModule.State>) module.observe(call);
        return observation.reader().read(node.run(observation.script()));
    }

    @Test
    void a_host_without_the_component_is_left_alone() throws Exception {
        var call = call("kube-apiserver", true);
        assertThat(module.diff(observe(new FakeNode(root), call), call)).isInstanceOf(Change.None.class);
    }

    @Test
    void a_file_that_is_newer_than_the_process_causes_a_guarded_restart() throws Exception {
        FakeNode node = new FakeNode(root);
        node.process(7, FakeNode.STATIC_POD, "kube-controller-manager");
        Path file = Files.writeString(root.resolve("a file"), "");
        var call = call("kube-controller-manager", false, file.toString());
        var change = (Change.Some<RestartModule.State>) module.diff(observe(node, call), call);
        assertThat(change.acts().getFirst().effects(Disruption.class))
                .containsExactly(new Disruption(
                        new Disruption.Container("kube-controller-manager"), Disruption.Extent.TEMPORARY));
    }

    @Test
    void a_plan_foresees_the_restart_after_a_change_of_the_etcd_ca() throws Exception {
        FakeNode node = new FakeNode(root);
        String ca = root.toRealPath().resolve("ca.crt").toString();
        node.process(7, FakeNode.STATIC_POD, "kube-apiserver", "--etcd-cafile=" + ca);
        var call = call("kube-apiserver", false);
        RestartModule.State state = observe(node, call);
        assertThat(module.diff(state, call)).isInstanceOf(Change.None.class);
        RestartModule.State predicted = module.predict(state, call, List.of(Act.quiet(Act.Kind.CHANGE, ca, "")));
        assertThat(module.diff(predicted, call)).isInstanceOf(Change.Some.class);
    }
}
