package dev.rappel.modules.etcd;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.RollbackRecipe;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.ResultBuilder;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class EtcdRollbackAdvisorTest {
    @Test
    void a_version_change_returns_to_its_first_minor_version_or_to_the_previous_patch() {
        assertThat(ofFirstStep("3.7", "3.6").variables()).containsExactly("etcd_target=3.7");
        assertThat(ofFirstStep("3.6", "3.6").variables()).containsExactly("etcd_target=OLD_VERSION");
        assertThat(ofFirstStep("3.6", "3.6").inputs()).hasSize(1);
    }

    @Test
    void the_digest_of_the_new_archive_is_cleared_for_the_old_one() {
        Map<String, String> variables = Map.of(
                "etcd_way_back", "etcd-downgrade-3.7-to-3.6.yml",
                "etcd_from", "3.6",
                "etcd_to", "3.7",
                "etcd_archive", "new.tar.gz",
                "etcd_archive_sha256", "ab".repeat(32));

        RollbackRecipe recipe = new EtcdRollbackAdvisor()
                .advise(
                        Set.of(),
                        name -> Optional.ofNullable(variables.get(name)).map(Value.Text::new))
                .orElseThrow();

        assertThat(recipe.variables()).containsExactly("etcd_archive=OLD_ARCHIVE", "etcd_archive_sha256=");
    }

    private static RollbackRecipe ofFirstStep(String from, String to) {
        Map<String, Value> variables = Map.of(
                "etcd_archives",
                new Value.Text("releases"),
                "first",
                new ResultBuilder().put("from", from).put("to", to).fields());
        return new EtcdRollbackAdvisor()
                .advise(Set.of(), name -> Optional.ofNullable(variables.get(name)))
                .orElseThrow();
    }
}
