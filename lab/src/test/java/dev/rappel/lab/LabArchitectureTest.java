package dev.rappel.lab;

import static com.tngtech.archunit.library.Architectures.layeredArchitecture;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;

/** The directions in which the packages may depend on each other. */
@AnalyzeClasses(packages = "dev.rappel.lab", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class LabArchitectureTest {
    @ArchTest
    static final ArchRule packages_depend_only_on_lower_layers = layeredArchitecture()
            .consideringOnlyDependenciesInLayers()
            .withOptionalLayers(true)
            .layer("lab")
            .definedBy("dev.rappel.lab")
            .layer("process")
            .definedBy("dev.rappel.lab.process..")
            .layer("release")
            .definedBy("dev.rappel.lab.release..")
            .layer("host")
            .definedBy("dev.rappel.lab.host..")
            .layer("kubeadm")
            .definedBy("dev.rappel.lab.kubeadm..")
            .layer("patroni")
            .definedBy("dev.rappel.lab.patroni..")
            .layer("cluster")
            .definedBy("dev.rappel.lab.cluster..")
            .layer("load")
            .definedBy("dev.rappel.lab.load..")
            .whereLayer("process")
            .mayNotAccessAnyLayer()
            .whereLayer("release")
            .mayOnlyAccessLayers("process")
            .whereLayer("host")
            .mayOnlyAccessLayers("process")
            .whereLayer("load")
            .mayNotAccessAnyLayer()
            .whereLayer("kubeadm")
            .mayOnlyAccessLayers("host", "release", "process")
            .whereLayer("patroni")
            .mayOnlyAccessLayers("host", "process")
            .whereLayer("cluster")
            .mayOnlyAccessLayers("kubeadm", "host", "release", "process")
            .whereLayer("lab")
            .mayOnlyAccessLayers("cluster", "kubeadm", "patroni", "host", "release", "load", "process");

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.rappel.lab.(*)..").should().beFreeOfCycles();
}
