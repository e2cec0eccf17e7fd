package dev.rappel.cli.session;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.plan.Plan;
import dev.rappel.engine.plan.PlanRequest;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class RunInputsTest {
    private static final RunInputs FIRST = inputs("/build/1", "site.yml", "hosts", "variables");

    private static RunInputs inputs(String directory, String playbook, String hostsDigest, String variablesDigest) {
        PlanRequest request = new PlanRequest(
                List.of(playbook), List.of("hosts.ini"), Optional.empty(), List.of(), List.of(), List.of(), false);
        List<Plan.FileHash> files = List.of(
                new Plan.FileHash(directory + "/" + playbook, directory),
                new Plan.FileHash(directory + "/hosts.ini", hostsDigest),
                new Plan.FileHash(directory + "/group_vars/all.yml", variablesDigest));
        return new RunInputs(request, Path.of(directory), () -> files);
    }

    @Test
    void the_same_paths_are_the_same_job_even_after_an_edit() {
        assertThat(FIRST.isSameJobAs(inputs("/build/1", "site.yml", "edited", "edited")))
                .isTrue();
    }

    @Test
    void another_checkout_of_the_same_inventory_is_the_same_job() {
        assertThat(FIRST.isSameJobAs(inputs("/build/2", "site.yml", "hosts", "variables")))
                .isTrue();
        assertThat(FIRST.isSameJobAs(inputs("/build/2", "site.yml", "hosts", "")))
                .isTrue();
    }

    @Test
    void another_playbook_shares_only_the_inventory() {
        RunInputs other = inputs("/build/2", "rollback.yml", "hosts", "variables");
        assertThat(FIRST.isSameJobAs(other)).isFalse();
        assertThat(FIRST.sharesInventoryWith(other)).isTrue();
    }

    @Test
    void another_environment_with_the_same_file_names_is_unrelated() {
        assertThat(List.of(
                        inputs("/staging", "site.yml", "other", "variables"),
                        inputs("/staging", "site.yml", "hosts", "other"),
                        inputs("/staging", "site.yml", "", "variables")))
                .noneMatch(FIRST::sharesInventoryWith)
                .noneMatch(FIRST::isSameJobAs);
    }
}
