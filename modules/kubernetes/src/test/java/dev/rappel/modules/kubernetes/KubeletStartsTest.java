package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.command.InferredEffects;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Effect;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ServiceStart;
import dev.rappel.engine.plan.observe.CommandRules;
import dev.rappel.engine.plan.observe.HostObserver;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The node's processes are 100 seconds old, so a manifest that a test writes is newer. */
@Tag("shell")
final class KubeletStartsTest {
    private static final Disruption.Target KUBELET = new Disruption.Unit("kubelet.service");
    private static final Disruption.Target ETCD = new Disruption.Container("etcd");
    private static final Disruption RESTART = new Disruption(ETCD, Disruption.Extent.TEMPORARY);

    private static final Act START = act(new ServiceStart(KUBELET));
    private static final Act STOP = act(new Disruption(KUBELET, Disruption.Extent.LASTING));
    private static final Act EDIT = act(RESTART);

    private final Path root;
    private final FakeNode node;

    KubeletStartsTest(@TempDir Path root) throws IOException {
        this.root = root;
        node = new FakeNode(root);
        node.manifest("store.yaml", FakeNode.ETCD);
        node.process(8, FakeNode.STATIC_POD, "etcd");
    }

    private static Act act(Effect effect) {
        return Act.quiet(Act.Kind.CHANGE, "", "").withEffects(List.of(effect));
    }

    private List<Disruption> interrupted(Act act, Act... earlier) throws Exception {
        Act examined = HostObserver.at(() -> node, new KubernetesGuard().withImpliedEffects(act, List.of(earlier)));
        return CommandRules.withInferredEffects(examined)
                .effects(Disruption.class)
                .filter(disruption -> disruption.target() instanceof Disruption.Container)
                .toList();
    }

    private void startEtcdAfterItsManifest() throws IOException {
        Files.writeString(root.resolve("proc/8/stat"), "8 (a b) " + "0 ".repeat(19) + "101000 0\n");
    }

    @Test
    void any_start_applies_an_edit_that_was_made_without_a_kubelet() throws Exception {
        assertThat(interrupted(START)).containsExactly(RESTART);
        assertThat(interrupted(act(new Disruption(KUBELET, Disruption.Extent.TEMPORARY))))
                .containsExactly(RESTART);
        assertThat(interrupted(act(new InferredEffects(List.of(new ServiceStart(KUBELET))))))
                .containsExactly(RESTART);
    }

    @Test
    void it_stops_a_pod_whose_manifest_is_gone() throws Exception {
        Files.delete(root.resolve("etc/kubernetes/manifests/store.yaml"));
        assertThat(interrupted(START)).containsExactly(new Disruption(ETCD, Disruption.Extent.UNKNOWN));
    }

    @Test
    void it_interrupts_no_pod_that_is_current_or_down() throws Exception {
        startEtcdAfterItsManifest();
        assertThat(interrupted(START)).isEmpty();
        Files.delete(root.resolve("proc/8/comm"));
        assertThat(interrupted(START, STOP, EDIT)).isEmpty();
    }

    @Test
    void a_plan_counts_the_edits_between_a_stop_and_the_first_start() throws Exception {
        startEtcdAfterItsManifest();
        node.process(5, "/system.slice/kubelet.service", "kubelet");

        assertThat(interrupted(START, STOP, EDIT)).containsExactly(RESTART);
        assertThat(interrupted(START, EDIT, STOP)).isEmpty();
        assertThat(interrupted(START, STOP, EDIT, START, STOP)).isEmpty();
    }

    @Test
    void other_acts_cost_no_query() {
        assertThat(List.of(STOP, act(new ServiceStart(new Disruption.Unit("web.service")))))
                .allSatisfy(act -> assertThat(new KubernetesGuard().withImpliedEffects(act))
                        .isEqualTo(new ObservationMethod.Known<>(act)));
    }
}
