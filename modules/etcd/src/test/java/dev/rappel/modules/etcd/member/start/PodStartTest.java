package dev.rappel.modules.etcd.member.start;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.Disruption;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.PendingChange;
import dev.rappel.engine.module.ServiceMember;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** The start checks of a static pod judge what the kubelet will run. */
final class PodStartTest {

    private static final Disruption RESTART =
            new Disruption(new Disruption.Container("etcd"), Disruption.Extent.TEMPORARY);

    private final FakeMemberHost host = new FakeMemberHost().with(pod -> pod.style = FakeMemberHost.Style.POD);

    private void addFile(String name, String text) {
        host.discovered.add("other_manifest - %s /etc/kubernetes/manifests/%s"
                .formatted(Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8)), name));
    }

    private String hazards(PendingChange... changes) throws Exception {
        return TestChanges.review(host, Waivers.NONE, TestChanges.upcoming(ServiceMember.Purpose.PLAN, false, changes))
                .notices()
                .hazards()
                .stream()
                .map(Hazard::text)
                .collect(Collectors.joining("\n"));
    }

    private PendingChange edit(String old, String replacement) {
        return TestChanges.edit(
                FakeMemberHost.MANIFEST, host.definition(), host.definition().replace(old, replacement), RESTART);
    }

    @Test
    void a_reboot_is_judged_by_the_copy_that_overrides_the_manifest() throws Exception {
        PendingChange reboot =
                TestChanges.of("reboot", new Disruption(new Disruption.WholeHost(), Disruption.Extent.TEMPORARY));
        addFile("etcd.yaml.bak", host.definition().replace("- etcd\n", "- etcd\n    - --force-new-cluster=true\n"));
        PendingChange removal = new PendingChange(
                "file", List.of(Act.quiet(Act.Kind.REMOVE, FakeMemberHost.MANIFEST + ".bak", "")), true);

        assertThat(hazards(reboot)).contains("removes all other members", "etcd.yaml.bak");
        assertThat(hazards(removal, reboot)).isEmpty();
    }

    @Test
    void the_running_binary_tries_the_options_only_while_the_version_stays() throws Exception {
        host.answers.put("member/start/try-binary.sh", "flag provided but not defined: -typo");

        assertThat(hazards(edit("- etcd\n", "- etcd\n    - --typo\n"))).contains("etcd rejects its options");
        assertThat(hazards(edit("3.6.14-0", "3.6.17-0"))).isEmpty();
    }

    @Test
    void a_probe_of_a_port_without_a_listener_is_a_warning_because_a_later_task_may_correct_it() throws Exception {
        host.option("listen-client-urls", "http://127.0.0.1:2379")
                .option("listen-metrics-urls", "http://127.0.0.1:2381");
        String named = "/health, port: probe}}\n    ports: [{name: probe, containerPort: %d}]";

        assertThat(warnings(edit("/health}}", named.formatted(2381)))).isEmpty();
        assertThat(warnings(edit("/health}}", named.formatted(238))))
                .singleElement()
                .asString()
                .contains("livenessProbe asks port 238,");
    }

    private List<String> warnings(PendingChange change) throws Exception {
        return TestChanges.review(host, Waivers.NONE, TestChanges.upcoming(ServiceMember.Purpose.PLAN, false, change))
                .notices()
                .noteLines();
    }

    @Test
    void a_new_image_is_a_change_of_version() throws Exception {
        assertThat(hazards(edit("3.6.14-0", "3.5.33-0"))).contains("the downgrade is not enabled");
    }

    @Test
    void a_flag_that_continues_the_name_of_the_binary_is_found() throws Exception {
        assertThat(hazards(edit("- etcd\n", "- etcd\n      - --max-wals=7\n"))).contains("more than the binary's name");
    }

    @Test
    void only_a_copy_or_another_etcd_is_a_stray_and_its_removal_is_a_guarded_command() throws Exception {
        host.discovered.add("kubelet ActiveState=active");
        addFile(
                "kube-apiserver.yaml",
                host.definition().replace("{name: etcd}", "{name: api}").replace("- etcd\n", "- kube-apiserver\n"));
        addFile("notes.txt", "etcd");
        addFile(
                "proxy.yaml",
                host.definition()
                        .replace("{name: etcd}", "{name: proxy}")
                        .replace("- etcd\n", "- etcd\n    - gateway\n"));
        assertThat(host.member().supervisor().refusal(host.member())).isEmpty();

        addFile("etcd.yaml.bak", host.definition());
        assertThat(host.member()
                        .supervisor()
                        .refusal(host.member())
                        .orElseThrow()
                        .toString())
                .contains("from " + FakeMemberHost.MANIFEST + ".bak instead", "restarts the member", "\nrappel exec ");
    }
}
