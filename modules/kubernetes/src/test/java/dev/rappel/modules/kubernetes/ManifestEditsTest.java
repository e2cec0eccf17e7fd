package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.GuardSettings;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.ObservationMethod;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.module.ServiceMember;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.module.Step;
import dev.rappel.engine.module.StepRunner;
import dev.rappel.engine.module.UpcomingStart;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.file.path.FileEffect;
import dev.rappel.modules.file.path.HostPath;
import dev.rappel.modules.kubelet.PodDefinition;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Tag("shell")
final class ManifestEditsTest {
    private static final String ETCD = FakeNode.ETCD;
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

    private StartReview review(Act act, Act... earlier) throws Exception {
        Act examined = examined(act);
        return ManifestReview.of(
                node,
                new UpcomingStart(
                        ServiceMember.Purpose.PLAN,
                        UpcomingStart.startsOf(List.of(examined)),
                        new PendingChange("copy", List.of(examined), true),
                        List.of(new PendingChange("file", List.of(earlier), true)),
                        List.of(),
                        List.of(),
                        new UpcomingStart.Surroundings(List.of(), false, false)));
    }

    private String denial(Act act, Act... earlier) throws Exception {
        return review(act, earlier).denial().map(GuardVerdict.Denied::why).orElse("");
    }

    @Test
    void an_edit_must_leave_a_manifest_that_the_kubelet_runs() throws Exception {
        String manifest = directory + "/store.yaml";
        Act valid = edit(manifest, ETCD, ETCD + "    - --a\n");
        assertThat(review(valid)).isEqualTo(StartReview.NONE);
        assertThat(denial(edit(manifest, ETCD, ETCD + "- --a\n"))).contains("not valid YAML (line 10)");
        assertThat(denial(edit(manifest, ETCD, ""))).contains("cannot use " + manifest);
        assertThat(denial(edit(manifest + ".bak", "", ETCD))).contains("instead of its manifest " + manifest);
        assertThat(denial(edit(directory + "/README", "", "Do not edit.\n"))).isEmpty();

        node.manifest("store.yaml.bak", ETCD);
        assertThat(denial(valid)).contains("has no effect", "store.yaml.bak");
        assertThat(denial(valid, removal(manifest + ".bak"))).isEmpty();
        assertThat(denial(removal(manifest + ".bak"))).isEmpty();
        assertThat(denial(removal(manifest))).isEmpty();
    }

    private List<String> verify(Act act) throws Exception {
        GuardSettings settings = new GuardSettings() {
            @Override
            public <R extends Record> R fromVariables(Class<R> type, String host) {
                return type.cast(new KubernetesSettings(Duration.ZERO, Duration.ZERO, Optional.empty()));
            }

            @Override
            public Optional<Record> taskArguments(String host) {
                return Optional.empty();
            }
        };
        return new KubernetesGuard().verifyStart(node, List.of(examined(act)), settings);
    }

    @Test
    void a_restart_fails_unless_the_process_has_the_arguments_of_the_manifest() throws Exception {
        String edited = ETCD + "    - --token=secret\n";
        Act act = edit(directory + "/store.yaml", ETCD, edited);
        node.manifest("store.yaml", edited);
        assertThat(verify(act)).singleElement().asString().contains("it has no process");

        node.process(8, FakeNode.STATIC_POD, "etcd", "--token=old");
        assertThatThrownBy(() -> verify(act))
                .hasMessageContaining("it lacks the manifest's --token")
                .hasMessageNotContaining("secret");

        node.process(8, FakeNode.STATIC_POD, "etcd", "--token=secret");
        assertThat(verify(act)).singleElement().asString().contains("neither crictl nor ctr reports its image");

        node.manifest("store.yaml.bak", ETCD);
        assertThatThrownBy(() -> verify(act)).hasMessageContaining("store.yaml.bak");
    }

    @ParameterizedTest
    @CsvSource({
        "etcd:3.7.1-0, docker.io/library/etcd:3.7.1-0, SAME",
        "host:5000/etcd, host:5000/etcd:latest, SAME",
        "k8s.io/etcd:3.7.1-0@sha256:ab, k8s.io/etcd@sha256:ab, SAME",
        "k8s.io/etcd:3.7.1-0, k8s.io/etcd:3.6.14-0, DIFFERENT"
    })
    void the_image_is_compared_under_the_name_that_the_runtime_gives_it(
            String written, String reported, PodProcess.Match match) {
        PodProcess process = new PodProcess(List.of("etcd"), true, List.of("other:1", reported));

        assertThat(process.compareTo(new PodDefinition.Container(written, List.of("etcd"), List.of()))
                        .match())
                .isEqualTo(match);
    }

    @Test
    void a_gateway_is_not_the_member() throws Exception {
        String gateway = ETCD.replace("{name: etcd}", "{name: gateway}") + "    - gateway\n";

        assertThat(examined(edit(directory + "/etcd-gateway.yaml", "", gateway))
                        .effects(Disruption.class)
                        .map(Disruption::target))
                .containsExactly(new Disruption.Container("etcd-gateway"));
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
                .contains("no kubelet is running");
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
