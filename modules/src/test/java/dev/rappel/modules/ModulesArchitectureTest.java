package dev.rappel.modules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.List;
import java.util.stream.Stream;

/** The rooms of the modules keep to what their package-infos say. */
@AnalyzeClasses(
        packages = "dev.rappel.modules",
        importOptions = ImportOption.DoNotIncludeTests.class)
final class ModulesArchitectureTest {
    private static final String PACKAGE = "dev.rappel.modules.";

    /** What rooms share lies above them. */
    private static ArchRule knowsOnly(String room, String... others) {
        String[] known =
                Stream.concat(Stream.of(room), Stream.of(others))
                        .map(name -> PACKAGE + name + "..")
                        .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(PACKAGE + room + "..")
                .should()
                .dependOnClassesThat(
                        resideInAPackage(PACKAGE + "*..").and(resideOutsideOfPackages(known)));
    }

    @ArchTest
    static final ArchRule modules_know_only_the_engines_interface_for_them =
            noClasses()
                    .should()
                    .dependOnClassesThat()
                    .resideInAnyPackage(
                            "dev.rappel.engine.event..",
                            "dev.rappel.engine.expr..",
                            "dev.rappel.engine.inventory..",
                            "dev.rappel.engine.plan..",
                            "dev.rappel.engine.playbook..",
                            "dev.rappel.engine.report..",
                            "dev.rappel.engine.run..",
                            "dev.rappel.engine.ssh..",
                            "dev.rappel.engine.template..",
                            "dev.rappel.lab..",
                            "dev.rappel.cli..");

    @ArchTest
    static final ArchRule only_etcds_modules_know_etcd =
            noClasses()
                    .that()
                    .resideOutsideOfPackage("dev.rappel.modules.etcd..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage("dev.rappel.modules.etcd..");

    @ArchTest
    static final ArchRule connections_do_not_know_who_needs_them =
            CompositeArchRule.of(List.of(knowsOnly("net", "tls"), knowsOnly("tls")));

    @ArchTest
    static final ArchRule versions_know_no_hosts_and_no_clusters = knowsOnly("etcd.version");

    @ArchTest
    static final ArchRule configurations_are_texts =
            CompositeArchRule.of(knowsOnly("etcd.config", "etcd.version"))
                    .and(
                            noClasses()
                                    .that()
                                    .resideInAPackage(PACKAGE + "etcd.config..")
                                    .should()
                                    .dependOnClassesThat()
                                    .resideInAPackage("dev.rappel.engine.module.."));

    @ArchTest static final ArchRule calls_go_to_one_member = knowsOnly("etcd.rpc", "net");

    @ArchTest
    static final ArchRule clusters_are_looked_at_without_tasks =
            knowsOnly("etcd.cluster", "etcd.rpc", "etcd.version", "systemd", "tls");

    @ArchTest
    static final ArchRule only_calls_know_the_way_to_a_member =
            noClasses()
                    .that()
                    .resideOutsideOfPackages(
                            PACKAGE + "etcd.rpc..", PACKAGE + "net..", PACKAGE + "probe..")
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(PACKAGE + "net..");

    @ArchTest
    static final ArchRule no_room_is_part_of_a_circle =
            slices().matching("dev.rappel.modules.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule no_room_of_etcd_is_part_of_a_circle =
            slices().matching("dev.rappel.modules.etcd.(*)..").should().beFreeOfCycles();
}
