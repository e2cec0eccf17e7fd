package dev.rappel.cli.architecture;

import static com.tngtech.archunit.base.DescribedPredicate.describe;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import dev.rappel.engine.plan.Plan;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The directions in which the packages may depend on each other. */
@AnalyzeClasses(packages = "dev.rappel.engine", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class EngineArchitectureTest {
    /** Maven enforces the layers between the engine's modules. These are the ones within a module. */
    @ArchTest
    static final ArchRule packages_depend_only_on_lower_ones = CompositeArchRule.of(List.of(
            fromBottom("text", "platform", "secret", "value", "json"),
            fromBottom("value", "module", "settings", "host"),
            fromBottom("inventory", "playbook"),
            fromBottom("ledger", "plan", "event", "journal", "run"),
            fromBottom("plan", "undo", "run")));

    private static ArchRule fromBottom(String... names) {
        String[] packages =
                Stream.of(names).map(name -> "dev.rappel.engine." + name + "..").toArray(String[]::new);
        return CompositeArchRule.of(IntStream.range(1, packages.length)
                .mapToObj(above -> noClasses()
                        .that()
                        .resideInAnyPackage(Arrays.copyOf(packages, above))
                        .should()
                        .dependOnClassesThat()
                        .resideInAPackage(packages[above]))
                .toList());
    }

    @ArchTest
    static final ArchRule only_the_readers_know_older_formats = noClasses()
            .that()
            .resideOutsideOfPackages("dev.rappel.engine.plan.saved", "dev.rappel.engine.journal")
            .should()
            .dependOnClassesThat()
            .haveNameMatching(".*\\.(\\w+Migration|InferredEvents|FirstJournalFormat|ResumeStateJson)");

    @ArchTest
    static final ArchRule only_the_comparison_asks_what_a_plan_lacks = noClasses()
            .that()
            .resideOutsideOfPackage("dev.rappel.engine.plan.saved")
            .should()
            .accessTargetWhere(describe(
                    "is a constant of Plan.Unrecorded",
                    access -> access.getTargetOwner().isEquivalentTo(Plan.Unrecorded.class)
                            && access.getName().matches("[A-Z_]+")
                            && !access.getOriginOwner().isEquivalentTo(Plan.Unrecorded.class)));

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.rappel.engine.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule subpackages_are_free_of_cycles =
            slices().matching("dev.rappel.engine.(**)").should().beFreeOfCycles();

    @Test
    void the_engine_knows_nothing_of_etcd() throws IOException {
        List<Path> sources;
        try (var files = Files.walk(Path.of("../engine"))) {
            sources = files.filter(
                            file -> Files.isRegularFile(file) && file.toString().contains("/src/main/"))
                    .toList();
        }
        assertThat(sources).isNotEmpty();
        for (Path source : sources) {
            assertThat(Files.readString(source)).as(source.toString()).doesNotContainIgnoringCase("etcd");
        }
    }
}
