package dev.rappel.engine.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.PackageChange;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

final class PackageChangeTest {
    @Test
    void the_details_of_released_plans_and_journals_are_read_and_written_unchanged() {
        Map<String, String> released = Map.of(
                "curl", "Optional[1:7.88-1] Optional[1:7.88-2]",
                "kernel", "Optional.empty Optional[6.2], Optional[6.0] Optional.empty");
        List<PackageChange> changes = PackageChange.fromDetails(released);
        assertThat(changes)
                .containsExactly(
                        new PackageChange("curl", "1:7.88-1", "1:7.88-2", List.of()),
                        new PackageChange("kernel", "", "6.2", List.of()),
                        new PackageChange("kernel", "6.0", "", List.of()));
        assertThat(changes.stream().map(PackageChange::detail))
                .containsExactly(released.get("curl"), "Optional.empty Optional[6.2]", "Optional[6.0] Optional.empty");
    }
}
