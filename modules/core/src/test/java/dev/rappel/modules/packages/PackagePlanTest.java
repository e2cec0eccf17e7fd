package dev.rappel.modules.packages;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** What is left to do once earlier tasks have changed packages. */
class PackagePlanTest {
    private static final PackagePlan.Changed INSTALLED = changed("app", "", "2");
    private static final PackagePlan.Changed REMOVED = changed("app", "1", "");

    private static PackagePlan.Changed changed(String name, String before, String after) {
        return new PackagePlan.Changed(name, given(before), given(after));
    }

    private static Optional<String> given(String version) {
        return Optional.of(version).filter(v -> !v.isEmpty());
    }

    private static List<PackagePlan.Changed> left(
            String name,
            PackageArguments.State state,
            List<PackagePlan.Changed> observed,
            PackagePlan.Changed... earlier) {
        PackageArguments args = new PackageArguments(
                List.of(name),
                state,
                false,
                Optional.empty(),
                Optional.empty(),
                false,
                Map.of(),
                0,
                Duration.ofMinutes(1));
        return new PackagePlan(true, observed, Set.of())
                .after(Arrays.asList(earlier), args)
                .changes();
    }

    @Test
    void a_package_that_an_earlier_task_installs_is_there() {
        List<PackagePlan.Changed> observed = List.of(INSTALLED);

        assertThat(left("app", PackageArguments.State.PRESENT, observed, INSTALLED))
                .isEmpty();
        assertThat(left("app", PackageArguments.State.LATEST, observed, INSTALLED))
                .isEmpty();
        assertThat(left("app=1", PackageArguments.State.PRESENT, observed, INSTALLED))
                .containsExactly(changed("app", "2", "1"));
        assertThat(left("app=2*", PackageArguments.State.PRESENT, observed, INSTALLED))
                .isEmpty();
        assertThat(left("app=1.*", PackageArguments.State.PRESENT, List.of(), changed("app", "1.5", "2")))
                .containsExactly(changed("app", "2", "1.5"));
        assertThat(left("app", PackageArguments.State.ABSENT, List.of(), INSTALLED))
                .containsExactly(changed("app", "2", ""));
    }

    @Test
    void a_package_that_an_earlier_task_removes_is_installed_again() {
        assertThat(left("app", PackageArguments.State.PRESENT, List.of(), REMOVED))
                .containsExactly(changed("app", "", "1"));
        assertThat(left("app", PackageArguments.State.ABSENT, List.of(REMOVED), REMOVED))
                .isEmpty();
        assertThat(left("other", PackageArguments.State.PRESENT, List.of(), REMOVED))
                .isEmpty();
    }

    @Test
    void only_the_last_of_several_changes_counts() {
        PackagePlan.Changed back = changed("app", "2", "1");

        assertThat(left("app", PackageArguments.State.LATEST, List.of(INSTALLED), INSTALLED, back))
                .containsExactly(changed("app", "1", "2"));
    }

    @Test
    void versions_that_are_installed_side_by_side_change_independently() {
        PackagePlan.Changed added = changed("kernel", "", "4");
        PackagePlan.Changed removed = changed("kernel", "1", "");
        List<PackagePlan.Changed> observed = List.of(added, removed);
        assertThat(left("*", PackageArguments.State.LATEST, observed)).isEqualTo(observed);
        assertThat(left("*", PackageArguments.State.LATEST, observed, added, removed))
                .isEmpty();
        assertThat(left("other", PackageArguments.State.PRESENT, List.of(), added, removed))
                .isEmpty();
    }
}
