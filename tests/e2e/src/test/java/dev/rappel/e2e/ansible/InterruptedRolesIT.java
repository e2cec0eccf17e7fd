package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.commands.Site;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.shards.Seed;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.json.JsonMapper;

/**
 * Kills a run of the test roles once in each task that changes the host, and resumes it. The kills alternate between
 * the start and the end of an act; an odd seed swaps the two.
 */
@LabTest
@Tag("modules")
@Tag("slow")
final class InterruptedRolesIT {
    private static final String UNINTERRUPTED = "host1";
    private static final String INTERRUPTED = "host2";
    private static final int KILLED = 137;

    @Test
    void resumed_runs_leave_the_state_of_an_uninterrupted_run(@TempDir Path directory) throws Exception {
        Site site = Site.up(LabName.of("interrupted-roles"), 2, directory);
        try {
            TestRoles.install(site, List.of(UNINTERRUPTED, INTERRUPTED));
            List<String> before = TestRoles.state(site, INTERRUPTED);
            run(site, UNINTERRUPTED).expect();
            assertThat(TestRoles.state(site, INTERRUPTED)).as("outside -l").isEqualTo(before);

            Killer killer = new Killer();
            LocalCommand.Result result = run(site, INTERRUPTED).onLine(killer).run();
            while (result.status() == KILLED) {
                // A kill at the end of a task may take effect only in the command after it.
                result = site.rappel("resume", "-y", "--json", "--accept", "repeated-command")
                        .onLine(killer)
                        .run();
            }

            System.out.println(killer.tasks.size() + " kills in " + killer.modules);
            assertThat(result.status())
                    .as("after a kill in " + killer.lastKill + ": " + result.err())
                    .isZero();
            assertThat(killer.modules).hasSizeGreaterThan(20);
            assertThat(withoutHistory(TestRoles.state(site, INTERRUPTED)))
                    .containsExactlyElementsOf(withoutHistory(TestRoles.state(site, UNINTERRUPTED)));
        } finally {
            site.down();
        }
    }

    private static LocalCommand run(Site site, String host) {
        return site.rappel("run", "--ansible", "site.yml", "-i", "hosts.yml", "-l", host, "-y", "--json");
    }

    /** Drops the files that record how the state was reached: the results of tasks, and each start of a unit. */
    private static List<String> withoutHistory(List<String> state) {
        return state.stream()
                .filter(line -> !line.contains("/results") && !line.contains("/service/events"))
                .toList();
    }

    /** Reads a run's events, and kills it in the first task in which no run has been killed yet. */
    private static final class Killer implements Consumer<String> {
        /** What a command leaves when it is killed is up to its author. */
        private static final Set<String> COMMANDS = Set.of("command", "shell", "script", "raw");

        private final Set<Integer> tasks = new HashSet<>();
        private final Set<String> modules = new TreeSet<>();
        private long process;
        private String module = "";
        private String lastKill = "";

        @Override
        public void accept(String line) {
            JsonNode event =
                    line.startsWith("{") ? parse(line) : JsonMapper.shared().missingNode();
            String type = event.path("event").asString("");
            String target = (tasks.size() + Seed.value()) % 2 == 0 ? "act_started" : "act_ended";
            if (type.equals("run_started")) {
                process = event.path("process").asLong(0);
            } else if (type.equals("change_started")) {
                module = event.path("module").asString("").replaceFirst(".*\\.", "");
            } else if (type.equals(target)
                    && process != 0
                    && !COMMANDS.contains(module)
                    && tasks.add(event.path("task").asInt(0))) {
                ProcessHandle.of(process).ifPresent(ProcessHandle::destroyForcibly);
                process = 0;
                modules.add(module);
                lastKill = event.path("title").asString("") + " at " + type;
            }
        }

        private JsonNode parse(String line) {

            return JsonMapper.shared().readTree(line);
        }
    }
}
