package dev.rappel.e2e.tiers;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaAnnotation;
import com.tngtech.archunit.core.domain.JavaClass;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaMember;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A test as its class file declares it. Reading class files finds the tests of other modules without their class paths.
 *
 * @param className the simple name of the concrete top-level class, by which Maven selects the test
 */
record TestDeclaration(Path module, String className, String name, Set<String> tags) {
    private static final Set<String> TEST_ANNOTATIONS =
            Set.of("Test", "ParameterizedTest", "RepeatedTest", "TestFactory", "TestTemplate", "FuzzTest", "ArchTest");

    static List<TestDeclaration> in(Path module) {
        JavaClasses classes = ArchConfiguration.withThreadLocalScope(configuration -> {
            // Otherwise most of the time goes into reading the product's classes.
            configuration.setResolveMissingDependenciesFromClassPath(false);
            return new ClassFileImporter().importPath(module.resolve("target/test-classes"));
        });
        return classes.stream()
                .filter(type -> !type.getModifiers().contains(JavaModifier.ABSTRACT))
                .filter(type -> type.isTopLevelClass() || type.isAnnotatedWith("org.junit.jupiter.api.Nested"))
                .flatMap(type -> in(module, type))
                .toList();
    }

    private static Stream<TestDeclaration> in(Path module, JavaClass type) {
        List<JavaClass> nesting = withEnclosingClasses(type).toList();
        List<String> classTags = nesting.stream()
                .flatMap(outer -> outer.getClassHierarchy().stream())
                .flatMap(declaring -> declaring.getAnnotations().stream())
                .flatMap(TestDeclaration::tagsOf)
                .toList();
        return type.getAllMembers().stream()
                .filter(TestDeclaration::isTest)
                .map(member -> new TestDeclaration(
                        module,
                        nesting.getLast().getSimpleName(),
                        member.getName(),
                        Stream.concat(
                                        classTags.stream(),
                                        member.getAnnotations().stream().flatMap(TestDeclaration::tagsOf))
                                .collect(Collectors.toSet())));
    }

    private static Stream<JavaClass> withEnclosingClasses(JavaClass type) {
        return Stream.concat(
                Stream.of(type), type.getEnclosingClass().stream().flatMap(TestDeclaration::withEnclosingClasses));
    }

    private static boolean isTest(JavaMember member) {
        return member.getAnnotations().stream()
                .anyMatch(annotation ->
                        TEST_ANNOTATIONS.contains(annotation.getRawType().getSimpleName()));
    }

    private static Stream<String> tagsOf(JavaAnnotation<?> annotation) {
        return switch (annotation.getRawType().getSimpleName()) {
            case "Tag", "ArchTag" -> Stream.of((String) annotation.get("value").orElseThrow());
            case "Tags", "ArchTags" ->
                Stream.of((JavaAnnotation<?>[]) annotation.get("value").orElseThrow())
                        .flatMap(TestDeclaration::tagsOf);
            case "FuzzTest" -> Stream.of("jazzer");
            default -> Stream.empty();
        };
    }
}
