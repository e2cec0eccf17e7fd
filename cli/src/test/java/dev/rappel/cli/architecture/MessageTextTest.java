package dev.rappel.cli.architecture;

import static com.tngtech.archunit.core.domain.JavaClass.Predicates.resideInAnyPackage;
import static com.tngtech.archunit.core.domain.JavaClass.Predicates.simpleName;
import static com.tngtech.archunit.lang.syntax.ArchRuleDefinition.classes;
import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.base.DescribedPredicate;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import com.tngtech.archunit.lang.ArchCondition;
import com.tngtech.archunit.lang.ArchRule;
import com.tngtech.archunit.lang.ConditionEvents;
import com.tngtech.archunit.lang.SimpleConditionEvent;
import dev.rappel.engine.module.Act;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.text.Failure;
import java.io.IOException;
import java.lang.reflect.Method;
import java.lang.reflect.Modifier;
import java.util.Collection;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Wording may change at any time, so only views look into messages. Everything else uses types. */
@Tag("full")
final class MessageTextTest {
    /** The views, and the classes whose results do not depend on the wording. */
    private static final DescribedPredicate<JavaClass> VIEWS = resideInAnyPackage("dev.rappel.engine.report..")
            // Search any text for secrets and control characters.
            .or(simpleName("SecretMasker"))
            .or(simpleName("KnownSecrets"))
            .or(simpleName("SafeWriter"))
            // Writes "and 2 others" for hosts whose failures read the same.
            .or(simpleName("HostFailure"))
            // Puts the caret at the argument that a diagnostic names.
            .or(simpleName("ArgumentValueCheck"))
            // Turns "a → b" round in the description of an undo.
            .or(simpleName("ReversedActs"))
            // Compares two answers of one process, which may be errors, to reuse a result.
            .or(simpleName("PluginCall"));

    @Test
    void only_views_read_message_text() {

        JavaClasses all = ArchConfiguration.withThreadLocalScope(configuration -> {
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new ClassFileImporter()
                    .withImportOption(new ImportOption.DoNotIncludeTests())
                    .importPackages("dev.rappel");
        });

        assertThat(all.stream().map(JavaClass::getPackageName))
                .contains("dev.rappel.engine.run", "dev.rappel.modules.etcd.job.restore", "dev.rappel.cli");
        rule().check(all);
    }

    @Test
    void every_way_of_deciding_on_text_is_found() {
        List<String> found = violations(Deciding.class);
        assertThat(Deciding.class.getDeclaredMethods())
                .filteredOn(method -> !Modifier.isPrivate(method.getModifiers()))
                .extracting(Method::getName)
                .isNotEmpty()
                .allSatisfy(name -> assertThat(found).anyMatch(line -> line.contains("." + name + " ")));
    }

    @Test
    void passing_text_on_is_allowed() {
        assertThat(violations(Composing.class)).isEmpty();
    }

    private static List<String> violations(Class<?> fixture) {
        return rule().evaluate(new ClassFileImporter().importClasses(fixture))
                .getFailureReport()
                .getDetails();
    }

    private static ArchRule rule() {
        return classes()
                .that(DescribedPredicate.not(VIEWS))
                .should(new NotDecideOnMessageText())
                .because("a decision needs a type, such as Failure.Reason");
    }

    private static final class NotDecideOnMessageText extends ArchCondition<JavaClass> {
        private MessageTextAnalysis analysis = new MessageTextAnalysis(List.of());

        NotDecideOnMessageText() {
            super("not compare, search or match message text");
        }

        @Override
        public void init(Collection<JavaClass> classes) {
            analysis = new MessageTextAnalysis(classes);
        }

        @Override
        public void check(JavaClass type, ConditionEvents events) {
            analysis.findingsIn(type).forEach(finding -> events.add(SimpleConditionEvent.violated(type, finding)));
        }
    }

    /** Each method that is not private breaks the rule in another way. */
    static final class Deciding {
        private static final Pattern TIMEOUT = Pattern.compile("timed? ?out");

        boolean directly(Failure failure) {
            return failure.why().contains("no leader");
        }

        boolean asArgument(Failure failure) {
            return "no leader".equals(failure.what());
        }

        boolean throughVariables(Failure failure, long attempt) {
            String text = attempt > 1 ? "again: " + failure.getMessage() : "";
            return text.toLowerCase(Locale.ROOT).startsWith("tls");
        }

        boolean inTheNextIteration(List<Failure> failures) {
            String previous = "";
            for (Failure failure : failures) {
                if (previous.endsWith("leader")) {
                    return true;
                }
                previous = failure.why();
            }
            return false;
        }

        boolean byRegex(Failure failure) {
            return TIMEOUT.matcher("%s!".formatted(failure.help())).find();
        }

        int bySwitch(Failure failure) {
            return switch (failure.why()) {
                case "no leader" -> 1;
                default -> 0;
            };
        }

        boolean byMethodReference(Failure failure) {
            return Stream.of("no leader").anyMatch(failure.why()::contains);
        }

        boolean inALambda(Optional<Failure> failure) {
            return failure.map(Failure::why)
                    .filter(text -> text.contains("no leader"))
                    .isPresent();
        }

        boolean throughHelpers(Failure failure) {
            return mentionsLeader(textOf(failure));
        }

        boolean byLookup(Act act) {
            return Set.of("stop").contains(act.description());
        }

        boolean ofAVerdict(GuardVerdict.Denied verdict) {
            return verdict.why().contains("quorum");
        }

        boolean inACatchBlock() {
            try {
                throw Failure.of(Failure.Kind.FAILED, "no read");
            } catch (Failure failure) {
                return failure.why().contains("no leader");
            }
        }

        private static String textOf(Failure failure) {
            return failure.why().strip();
        }

        private static boolean mentionsLeader(String text) {
            return text.contains("leader");
        }
    }

    static final class Composing {
        Failure wrap(Failure cause, String host) {
            String why = cause.why().isEmpty() ? cause.what() : cause.getMessage();
            return Failure.of(cause.kind(), host.contains(":") ? quote(host) : host)
                    .why(quote(why))
                    .cause(cause);
        }

        boolean inspectsOtherText(Failure failure, String host, List<String> log) {
            log.add(quote(failure.why()));
            return quote(host).startsWith("'etcd");
        }

        boolean parsesForeignText(IOException error) {
            return String.valueOf(error.getMessage()).contains("Connection refused");
        }

        private static String quote(String text) {
            return "'" + text.replace("'", "\\'") + "'";
        }
    }
}
