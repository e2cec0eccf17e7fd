package dev.rappel.e2e.etcd.installations;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.etcd.SharedLab;
import dev.rappel.e2e.etcd.TestSite;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import tools.jackson.core.json.JsonWriteFeature;
import tools.jackson.databind.json.JsonMapper;

/** An operator changes a running member from one value of a trait to the next, with generic modules. */
@LabTest
@ExtendWith(SharedLab.class)
@Tag("installations")
@Tag("slow")
final class ChangedInstallationsIT {
    private static TestSite site;

    @BeforeAll
    static void up(TestSite shared) {
        site = shared;
    }

    @AfterAll
    static void removeUnits() throws Exception {
        Installation.remove(site);
    }

    @ParameterizedTest
    @EnumSource(Trait.class)
    void no_correct_change_is_refused(Trait trait) throws Exception {
        Installation installation = Installation.create(site, Traits.plain(), TestSite.OLD);
        GeneratedMember before = installation.first();

        // Further members join by a change of the member list, and a binary is shared by a neighbour's change.
        List<String> values = trait.choices().stream()
                .skip(1)
                .filter(value -> !Set.of("members", "shared").contains(value))
                .toList();
        for (String value : Stream.concat(
                        values.stream(), Stream.of(trait.choices().getFirst()))
                .toList()) {
            GeneratedMember after = new GeneratedMember(Traits.plain().with(trait, value), 1, false);
            installation.shell(String.join(
                    "\n",
                    after.preparation(),
                    "[ -e /etc/systemd/system/etcd.service ] || add_default_unit "
                            + after.traits().get(Trait.UNIT),
                    "[ ! -L /etc/systemd/system/etcd.service ] || [ %s != etcd ] || systemctl unmask etcd"
                            .formatted(after.unit()),
                    "systemctl stop etcd-neighbour 2>/dev/null || :",
                    Installation.neighbour(after.traits(), after)));
            Path playbook = installation.roll().written("change.yml", playbook(tasks(before, after)));

            LocalCommand.Result result = installation.rappel(playbook.toString(), "--ansible");

            String output = trait + " → " + value + ":\n" + result.out() + result.err();
            assertThat(result.status()).as(output).isZero();
            assertThat(output).doesNotContain("set its data-dir to", "set it to ", "move it back");
            installation.assertServes(after, TestSite.OLD);
            before = after;
        }
    }

    private static List<Map<String, Object>> tasks(GeneratedMember before, GeneratedMember after) {
        List<Map<String, Object>> tasks = new ArrayList<>();
        boolean renames = !before.unit().equals(after.unit());
        if (renames || !before.wal().equals(after.wal())) {
            tasks.add(Map.of("systemd", Map.of("name", before.unit(), "state", "stopped", "enabled", !renames)));
        }
        if (!before.data().equals(after.data())) {
            tasks.add(Map.of("command", "mv %s/member %s/".formatted(before.data(), after.data())));
        } else if (!before.wal().equals(after.wal())) {
            tasks.add(Map.of("command", "mv -T %s %s".formatted(before.wal(), after.wal())));
        }
        Map<String, String> files = files(after);
        files(before).keySet().stream()
                .filter(path -> !files.containsKey(path))
                .forEach(path -> tasks.add(Map.of("file", Map.of("path", path, "state", "absent"))));
        files.forEach((path, content) -> {
            tasks.add(Map.of("file", Map.of("path", path.substring(0, path.lastIndexOf('/')), "state", "directory")));
            tasks.add(Map.of(
                    "copy", Map.of("dest", path, "content", content, "mode", path.endsWith(".sh") ? "0755" : "0644")));
        });

        tasks.add(Map.of(
                "systemd", Map.of("name", after.unit(), "state", "restarted", "enabled", true, "daemon_reload", true)));
        return tasks;
    }

    private static Map<String, String> files(GeneratedMember member) {
        Map<String, String> files = member.files();
        member.slowStart()
                .forEach((path, text) -> files.put(path, text.replace("TimeoutStartSec=1", "TimeoutStartSec=30")));
        return files;
    }

    private static String playbook(List<Map<String, Object>> tasks) throws Exception {
        return JsonMapper.shared()
                .writer()
                .with(JsonWriteFeature.ESCAPE_NON_ASCII)
                .writeValueAsString(
                        List.of(Map.of("hosts", "etcd", "become", true, "gather_facts", false, "tasks", tasks)));
    }
}
