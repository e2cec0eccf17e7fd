package dev.rappel.cli;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The rooms of the command line keep to what their package-infos say. */
@AnalyzeClasses(packages = "dev.rappel.cli", importOptions = ImportOption.DoNotIncludeTests.class)
final class CliArchitectureTest {
    @ArchTest
    static final ArchRule progress_is_shown_without_knowing_of_what =
            noClasses()
                    .that()
                    .resideInAPackage("dev.rappel.cli.progress..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "dev.rappel.cli.lab..",
                            "dev.rappel.modules..",
                            "dev.rappel.engine.run..");

    @ArchTest
    static final ArchRule commands_use_modules_only_through_the_engine =
            noClasses()
                    .that()
                    .resideInAPackage("dev.rappel.cli")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("dev.rappel.modules..");
}
