package dev.rappel.cli.architecture;

import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.noClasses;
import static com.tngtech.archunit.library.dependencies.SlicesRuleDefinition.slices;

import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.junit.AnalyzeClasses;
import com.tngtech.archunit.junit.ArchTag;
import com.tngtech.archunit.junit.ArchTest;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.CompositeArchRule;
import java.util.Set;

/** Packages with subpackages export only the listed types. Their other types are public only for the subpackages. */
@AnalyzeClasses(packages = "dev.rappel", importOptions = ImportOption.DoNotIncludeTests.class)
@ArchTag("full")
final class PackageBoundariesTest {
    @ArchTest
    static final ArchRule playbook = boundary(
            "engine.playbook",
            "AnsibleCoreUse AnsibleFrontEnd AnsibleSettings BlockSection BuiltInNames Hook HostSelection Notification ResultFormat ResultRules TaskScope"
                    + " TaskSequence BecomeSettings ConditionalInclude DocumentKind EnabledGuards ExtraVariables Play PlayNames Playbook PlaybookContext"
                    + " PlaybookErrorCode PlaybookReader PlaybookSchema RetrySettings Strategy TagSelection Task"
                    + " TemplatedValue TemplatedValueEvaluator UnknownDelegateDiagnostic");

    @ArchTest
    static final ArchRule run =
            boundary("engine.run", "Pace PaceRules PlanRunner Prompter RunSettings StopCause TimeSource");

    @ArchTest
    static final ArchRule ssh =
            boundary("engine.ssh", "ConnectionSource HostConnections KeyPassphraseSource LoginConsole SshTarget");

    @ArchTest
    static final ArchRule file = boundary(
            "modules.file",
            "BackupScripts CopyModule EditModule FetchModule FileEffect FileModule FileOwnership FilePlacement FileSpecs"
                    + " FindModule GetUrlModule HostPath NearestParent NewContent PathChangeSteps PathEntry"
                    + " PathPrediction PathQuery PathState PathUndo PlannedAccount PlannedLink PythonPattern"
                    + " SlurpModule StatModule TempfileModule TemplateModule UnarchiveModule UploadedContent");

    @ArchTest
    static final ArchRule jinja = boundary(
            "ansible.jinja",
            "Binding ExternalPlugins FileSearch JinjaContext JinjaErrorCode JinjaTemplate LocalFiles Lookups TemplateRules");

    @ArchTest
    static final ArchRule ansible_is_free_of_cycles =
            slices().matching("dev.rappel.ansible.(**)").should().beFreeOfCycles();

    /** They share a Maven module with the language, which needs the planner. */
    @ArchTest
    static final ArchRule ansibles_modules_use_only_the_module_api = noClasses()
            .that()
            .resideInAPackage("dev.rappel.ansible.modules..")
            .should()
            .dependOnClassesThat()
            .resideInAnyPackage("dev.rappel.engine.plan..", "dev.rappel.engine.run..", "dev.rappel.engine.ssh..");

    @ArchTest
    static final ArchRule cli = boundary("cli", "");

    /** @param exported simple names, separated by spaces; each includes its nested types */
    private static ArchRule boundary(String name, String exported) {
        String root = "dev.rappel." + name;
        Set<String> api = Set.of(exported.split(" "));
        DescribedPredicate<JavaClass> internal = DescribedPredicate.describe(
                "are internal to " + root,
                type -> (type.getPackageName() + ".").startsWith(root + ".")
                        && !api.contains(outermost(type).getSimpleName()));
        return CompositeArchRule.of(noClasses()
                        .that()
                        // Ansible's dialects of a module use its parts.
                        .resideOutsideOfPackages(root + "..", "dev.rappel.ansible." + name + "..")
                        .should()
                        .dependOnClassesThat(internal)
                        .allowEmptyShould(true))
                .and(slices().matching(root + ".(*)..").should().beFreeOfCycles());
    }

    private static JavaClass outermost(JavaClass type) {
        return type.getEnclosingClass().map(PackageBoundariesTest::outermost).orElse(type.getBaseComponentType());
    }
}
