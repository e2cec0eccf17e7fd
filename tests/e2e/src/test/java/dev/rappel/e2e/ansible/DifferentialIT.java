package dev.rappel.e2e.ansible;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.e2e.commands.Site;
import dev.rappel.engine.event.Event;
import dev.rappel.engine.platform.LocalCommand;
import dev.rappel.testkit.LabName;
import dev.rappel.testkit.LabTest;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The same roles on two equal hosts, one run by ansible-core and the other by Rappel. */
@LabTest
@Tag("modules")
@Tag("slow")
final class DifferentialIT {
    private static final String ANSIBLE = "host1";
    private static final String RAPPEL = "host2";

    @Test
    void both_leave_the_same_state_and_report_the_same_changes_twice(@TempDir Path directory) throws Exception {
        String python = AnsibleSeries.REFERENCE.findPython();
        try (ExecutorService background = Executors.newCachedThreadPool()) {
            Future<AnsibleCore> installing = background.submit(() -> AnsibleCore.installReference(python));
            Site site = Site.up(LabName.of("differential"), 2, directory);
            try {
                TestRoles.install(site, List.of(ANSIBLE, RAPPEL));
                for (String round : List.of("first run", "second run")) {
                    Future<Integer> expected =
                            background.submit(() -> installing.get().run(directory, "site.yml", ANSIBLE));
                    int changed = runRappel(site);

                    assertThat(changed).as("changed tasks of the " + round).isEqualTo(expected.get());
                    assertThat(TestRoles.state(site, RAPPEL))
                            .as("state after the " + round)
                            .anyMatch(line -> line.contains("/srv/differential/"))
                            .containsExactlyElementsOf(TestRoles.state(site, ANSIBLE));
                }
            } finally {
                site.down();
            }
        }
    }

    /** Returns the number of changed tasks. */
    private static int runRappel(Site site) throws Exception {
        LocalCommand.Result result = site.rappel("run", "--ansible", "site.yml", "-i", "hosts.yml", "-l", RAPPEL, "-y")
                .run();
        assertThat(result.status()).as(result.out() + result.err()).isZero();
        return ((Event.RunEnded) site.journal().getLast()).hosts().getFirst().changed();
    }
}
