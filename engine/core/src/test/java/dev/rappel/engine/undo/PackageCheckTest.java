package dev.rappel.engine.undo;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.PackageChange;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** Which packages are blamed, with a package manager that removes dependants as apt does. */
final class PackageCheckTest {
    private static final Map<String, List<String>> NEEDED_BY =
            Map.of("base", List.of("library"), "library", List.of("later"), "tool", List.of("plugin"));

    private static PackageChange added(String name) {
        return new PackageChange(name, "", "1", List.of());
    }

    private static PackageChange upgraded(String name) {
        return new PackageChange(name, "1", "2", List.of());
    }

    private static Stream<String> withDependants(String name) {
        return Stream.concat(
                Stream.of(name),
                NEEDED_BY.getOrDefault(name, List.of()).stream().flatMap(PackageCheckTest::withDependants));
    }

    /** The old version of {@code gone} is in no repository, and {@code client} needs the version of {@code server}. */
    private static PackageCheck.DryRun simulate(List<PackageChange> trial) {
        Set<String> names = trial.stream().map(PackageChange::name).collect(Collectors.toSet());
        Set<String> removes = trial.stream()
                .filter(change -> change.before().isEmpty())
                .flatMap(change -> withDependants(change.name()))
                .collect(Collectors.toSet());
        boolean refused = names.contains("gone") || names.contains("client") != names.contains("server");
        return new PackageCheck.DryRun(
                removes, Set.of(), Set.of("pinned"), Optional.of("no").filter(_ -> refused));
    }

    private static List<String> blamed(Set<String> kept, PackageChange... pending) throws Exception {
        PackageCheck.Simulator simulator =
                trials -> trials.stream().map(PackageCheckTest::simulate).toList();
        return new PackageCheck(List.of(pending), kept::contains, simulator)
                .violations().stream()
                        .map(found -> (found.subject().text() + " " + found.reason() + " " + found.detail()).strip())
                        .toList();
    }

    @Test
    void only_the_package_that_another_needs_directly_is_a_question() throws Exception {
        assertThat(blamed(Set.of(), added("base"), added("library"), added("tool"), added("plugin")))
                .containsExactly(
                        "package base NEEDED_BY_KEPT_PACKAGE library", "package library NEEDED_BY_PACKAGE later");
        assertThat(blamed(Set.of("library"), added("base"), added("tool"), added("plugin")))
                .containsExactly("package base NEEDED_BY_KEPT_PACKAGE library");
    }

    @Test
    void packages_that_go_back_together_are_not_blamed_for_another() throws Exception {
        assertThat(blamed(Set.of(), upgraded("client"), upgraded("server"), upgraded("gone"), added("other")))
                .containsExactly("package gone REFUSED no");
    }

    @Test
    void a_hold_counts_only_for_its_own_package() throws Exception {
        assertThat(blamed(Set.of(), upgraded("pinned"), added("other"))).containsExactly("package pinned HELD");
        assertThat(blamed(Set.of(), added("other"))).isEmpty();
    }
}
