package dev.rappel.e2e.tiers;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.platform.engine.TestTag;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.EngineDescriptor;
import org.junit.platform.launcher.TagFilter;

/** Evaluates the selections of the POMs, {@code .ci/run} and {@code .ci/shards} on the compiled tests of all modules. */
@Tag("full")
final class TiersTest {
    private static final Path ROOT = Path.of("../..");
    private static final String CI = "CI";

    private final String pom = Files.readString(ROOT.resolve("pom.xml")).replace("&amp;", "&");
    private final String excludedFromQuick = find(pom, "<excludedGroups>(.*)</").replace(',', '|');
    private final String taggedUnitTests = find(pom, "(?s)<id>tagged</id>.*?<groups>(.*?)</");
    private final String verifyTags = find(pom, "<tags>(.*)</tags>");
    private final String slowTags = find(pom, "(?s)<id>slow</id>.*?<tags>(.*?)</tags>");
    private final String ciTags = find(Files.readString(ROOT.resolve(".ci/run")), "'-Dtags=(.*)'");
    private final List<Assignment> assignments = Files.readAllLines(ROOT.resolve(".ci/shards")).stream()
            .filter(line -> !line.isEmpty() && !line.startsWith("#"))
            .map(line -> line.split(" ", 2))
            .map(words -> new Assignment(words[0], words[1]))
            .toList();

    private record Assignment(String shard, String className) {}

    TiersTest() throws IOException {}

    @Test
    void every_test_is_in_ci_or_in_exactly_one_shard() throws IOException {
        List<TestDeclaration> tests = allTests();
        List<String> misplaced = new ArrayList<>();
        for (TestDeclaration test : tests) {
            List<String> tiers = tiersOf(test);
            if (tiers.size() != 1) {
                misplaced.add("%s#%s %s runs in %s".formatted(test.className(), test.name(), test.tags(), tiers));
            }
        }

        assertThat(misplaced)
                .as("a class must be named *Test or *IT, and be listed once in .ci/shards if it has slow tests")
                .isEmpty();
        assertThat(tests.stream().filter(test -> test.tags().contains("slow")).map(TestDeclaration::className))
                .as("classes with slow tests")
                .containsAll(assignments.stream().map(Assignment::className).toList());
    }

    @Test
    void a_test_that_would_never_run_or_run_twice_is_noticed() throws IOException {
        Path lab = ROOT.resolve("lab");
        String listed = assignments.getFirst().className();

        assertThat(tiersOf(new TestDeclaration(lab, "UnlistedIT", "test", Set.of("slow"))))
                .isEmpty();
        assertThat(tiersOf(new TestDeclaration(lab, "MisnamedChecks", "test", Set.of())))
                .isEmpty();
        assertThat(tiersOf(new TestDeclaration(lab, "NotReplayedTest", "test", Set.of("jazzer"))))
                .isEmpty();
        assertThat(tiersOf(new TestDeclaration(lab, listed, "test", Set.of("shell", "slow"))))
                .containsExactly(CI, assignments.getFirst().shard());
    }

    private static List<TestDeclaration> allTests() throws IOException {
        List<TestDeclaration> tests = new ArrayList<>();
        try (Stream<Path> modules = Files.find(ROOT, 2, (path, _) -> Files.exists(path.resolve("src/test/java")))) {
            for (Path module : modules.toList()) {
                List<TestDeclaration> declared = TestDeclaration.in(module);
                assertThat(declared).as("compiled tests of " + module).isNotEmpty();
                tests.addAll(declared);
            }
        }
        return tests;
    }

    private List<String> tiersOf(TestDeclaration test) throws IOException {
        List<String> tiers = new ArrayList<>();
        if (isQuick(test) || isSelected(test, verifyTags) || isSelected(test, ciTags) || isReplayed(test)) {
            tiers.add(CI);
        }
        if (isSelected(test, slowTags)) {
            assignments.stream()
                    .filter(assignment -> assignment.className().equals(test.className()))
                    .forEach(assignment -> tiers.add(assignment.shard()));
        }
        return tiers;
    }

    private boolean isQuick(TestDeclaration test) {
        return test.className().endsWith("Test") && !matches(test, excludedFromQuick);
    }

    /** Whether {@code verify -Dtags=…} runs the test with Failsafe, or in Surefire's execution for tagged tests. */
    private boolean isSelected(TestDeclaration test, String tags) {
        if (test.className().endsWith("IT")) {
            return matches(test, tags);
        }
        return test.className().endsWith("Test") && matches(test, taggedUnitTests.replace("${tags}", tags));
    }

    private static boolean isReplayed(TestDeclaration test) throws IOException {
        return test.className().endsWith("Test")
                && test.tags().contains("jazzer")
                && Files.readString(test.module().resolve("pom.xml")).contains("<fuzz.phase>${full.phase}<");
    }

    private static boolean matches(TestDeclaration test, String expression) {
        EngineDescriptor tagged = new EngineDescriptor(UniqueId.forEngine("any"), test.name()) {
            @Override
            public Set<TestTag> getTags() {
                return test.tags().stream().map(TestTag::create).collect(Collectors.toSet());
            }
        };
        return TagFilter.includeTags(expression).apply(tagged).included();
    }

    private static String find(String text, String regex) {
        return Pattern.compile(regex)
                .matcher(text)
                .results()
                .findFirst()
                .orElseThrow(() -> new AssertionError("the build no longer has " + regex))
                .group(1);
    }
}
