package dev.rappel.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The directions in which the packages may depend on each other. */
@AnalyzeClasses(packages = "dev.rappel.cli", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class CliArchitectureTest {
    @ArchTest
    static final ArchRule progress_display_is_generic = noClasses()
            .that()
            .resideInAPackage("dev.rappel.cli.progress..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.rappel.cli.lab..", "dev.rappel.modules..", "dev.rappel.engine.run..");

    @ArchTest
    static final ArchRule commands_use_modules_only_through_the_engine = noClasses()
            .that()
            .resideInAnyPackage(
                    "dev.rappel.cli",
                    "dev.rappel.cli.command",
                    "dev.rappel.cli.fleet",
                    "dev.rappel.cli.guards",
                    "dev.rappel.cli.metrics",
                    "dev.rappel.cli.session",
                    "dev.rappel.cli.terminal")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("dev.rappel.modules..");
}
