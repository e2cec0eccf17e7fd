package dev.rappel.modules;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideOutsideOfPackages;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.List;
import java.util.stream.Stream;

/** The directions in which the packages may depend on each other. */
@AnalyzeClasses(packages = "dev.rappel.modules", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class ModulesArchitectureTest {
    private static final String PACKAGE = "dev.rappel.modules.";

    /** The package depends on no other package of the modules, except these and the root. */
    private static ArchRule dependsOnlyOn(String name, String... others) {
        String[] known = Stream.concat(Stream.of(name), Stream.of(others))
                .map(each -> PACKAGE + each + "..")
                .toArray(String[]::new);
        return noClasses()
                .that()
                .resideInAPackage(PACKAGE + name + "..")
                .should()
                .dependOnClassesThat(resideInAPackage(PACKAGE + "*..").and(resideOutsideOfPackages(known)));
    }

    @ArchTest
    static final ArchRule net_and_tls_are_self_contained =
            CompositeArchRule.of(List.of(dependsOnlyOn("net", "tls"), dependsOnlyOn("tls")));

    @ArchTest
    static final ArchRule each_etcd_layer_depends_only_on_those_below =
            layers("format", "access", "member", "cluster", "change", "job", "guard");

    private static ArchRule layers(String... fromBottom) {
        List<String> packages = Stream.of(fromBottom)
                .map(layer -> PACKAGE + "etcd." + layer + "..")
                .toList();
        CompositeArchRule rule = CompositeArchRule.of(classes()
                .that()
                .resideInAPackage(PACKAGE + "etcd.*..")
                .should()
                .resideInAnyPackage(packages.toArray(String[]::new)));
        for (int above = 1; above < packages.size(); above++) {
            rule = rule.and(noClasses()
                    .that()
                    .resideInAnyPackage(packages.subList(0, above).toArray(String[]::new))
                    .should()
                    .dependOnClassesThat()
                    .resideInAPackage(packages.get(above)));
        }
        return rule;
    }

    @ArchTest
    static final ArchRule configuration_is_self_contained = dependsOnlyOn("etcd.format.config", "etcd.format.version");

    @ArchTest
    static final ArchRule formats_do_not_access_hosts = noClasses()
            .that()
            .resideInAPackage(PACKAGE + "etcd.format..")
            .should()
            .dependOnClassesThat()
            .haveSimpleName("HostAccess");

    @ArchTest
    static final ArchRule rpc_depends_only_on_net = dependsOnlyOn("etcd.access.rpc", "net");

    @ArchTest
    static final ArchRule only_rpc_and_net_use_netty = noClasses()
            .that()
            .resideOutsideOfPackages(PACKAGE + "etcd.access.rpc..", PACKAGE + "net..")
            .should()
            .dependOnClassesThat()
            .resideInAPackage("io.netty..");

    @ArchTest
    static final ArchRule packages_are_free_of_cycles =
            slices().matching("dev.rappel.modules.(*)..").should().beFreeOfCycles();

    @ArchTest
    static final ArchRule etcd_packages_are_free_of_cycles =
            slices().matching("dev.rappel.modules.etcd.(*).(*)..").should().beFreeOfCycles();
}
