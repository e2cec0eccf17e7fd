package dev.rappel.cli.architecture;

import static com.tngtech.archunit.core.domain.JavaAccess.Predicates.target;
import static com.tngtech.archunit.core.domain.properties.HasName.Predicates.nameMatching;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;

import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import dev.rappel.engine.platform.Threads;

/** {@link Threads} says why virtual threads are restricted. */
@AnalyzeClasses(packages = "dev.rappel", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class VirtualThreadsTest {
    @ArchTest
    static final ArchRule only_the_thread_factory_creates_virtual_threads = noClasses()
            .that()
            .doNotBelongToAnyOf(Threads.class)
            .should()
            .accessTargetWhere(target(nameMatching("ofVirtual|startVirtualThread|newVirtualThreadPerTaskExecutor")));

    @ArchTest
    static final ArchRule only_ssh_connections_use_them = noClasses()
            .that()
            .resideOutsideOfPackage("dev.rappel.engine.ssh..")
            .should()
            .callMethod(Threads.class, "perConnection", String.class);
}
