package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("shell")
final class ManifestEditsTest {
    private static final String ETCD = "kind: Pod\nspec:\n  containers:\n  - command:\n    - etcd\n";
    private static final Disruption.Target POD = new Disruption.Container("etcd");

    private final Path root;
    private final FakeNode node;
    private final String directory;

    ManifestEditsTest(@TempDir Path root) throws IOException {
        this.root = root;
        node = new FakeNode(root);
        directory = root + "/etc/kubernetes/manifests";
        node.manifest("store.yaml", ETCD);
        node.process(5, "/system.slice/kubelet.service", "kubelet");
    }

    private static Act edit(String path, String before, String after) {
        return new Act(
                        Act.Kind.CHANGE,
                        path,
                        "",
                        Optional.of(new Act.Difference(new Value.Text(before), new Value.Text(after))),
                        false,
                        List.of())
                .withEffects(List.of(new FileEffect.Moved(new HostPath(path).stagingPath(), new HostPath(path))));
    }

    private static Act removal(String path) {
        return Act.quiet(Act.Kind.REMOVE, path, "").withEffects(List.of(new FileEffect.Removed(new HostPath(path))));
    }

    private Act examined(Act act) throws Exception {
        return ManifestEdits.withDisruptions(act, StaticPods.query(node));
    }

    @Test
    void an_ordinary_file_costs_no_query() {
        assertThat(List.of(
                        edit("/etc/etcd/etcd.yaml", "name: a\n", "name: b\n"),
                        edit("/etc/kubernetes/admin.conf", "kind: Config\n", ""),
                        removal("/var/lib/etcd")))
                .allSatisfy(act -> assertThat(new KubernetesGuard().withImpliedEffects(act))
                        .isEqualTo(new ObservationMethod.Known<>(act)));
        assertThat(ManifestEdits.isCandidate(removal("/etc/kubernetes"))).isTrue();
    }

    @Test
    void a_removal_stops_the_pod_unless_another_manifest_defines_it() throws Exception {
        Disruption stop = new Disruption(POD, Disruption.Extent.LASTING);
        assertThat(examined(removal(directory + "/store.yaml")).effects(Disruption.class))
                .containsExactly(stop);
        node.manifest("store.yaml.bak", ETCD);
        assertThat(examined(removal(directory + "/store.yaml.bak")).effects(Disruption.class))
                .containsExactly(new Disruption(POD, Disruption.Extent.TEMPORARY));
        assertThat(examined(removal(root + "/etc/kubernetes")).effects(Disruption.class))
                .containsExactly(stop);
    }

    @Test
    void a_comment_is_guarded_but_no_restart_is_awaited() throws Exception {
        Act act = examined(edit(directory + "/store.yaml", ETCD, "# managed\n" + ETCD));
        assertThat(act.disrupts()).isTrue();
        assertThat(act.effects(Disruption.Delayed.class)).isEmpty();
    }

    @Test
    void the_plan_says_that_a_stopped_kubelet_defers_the_restart() throws Exception {
        Files.delete(root.resolve("proc/5/comm"));
        assertThat(examined(edit(directory + "/store.yaml", ETCD, "")).description())
                .contains("without a guard");
    }

    @Test
    void the_wait_lasts_until_the_old_process_has_ended() throws Exception {
        node.process(8, FakeNode.STATIC_POD, "etcd");
        Path status = Files.writeString(root.resolve("proc/8/status"), "State:\tS (sleeping)\n");
        Step await = examined(edit(directory + "/store.yaml", ETCD, ETCD + "    - --a\n"))
                .effects(Disruption.Delayed.class)
                .findFirst()
                .orElseThrow()
                .await();
        FutureTask<ScriptResult> waiting = new FutureTask<>(() -> StepRunner.run(node, await));
        Thread.ofPlatform().start(waiting);
        assertThatThrownBy(() -> waiting.get(1, TimeUnit.SECONDS)).isInstanceOf(TimeoutException.class);
        Files.delete(status);
        assertThat(waiting.get().ok()).isTrue();
    }
}
