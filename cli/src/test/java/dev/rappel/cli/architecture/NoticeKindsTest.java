package dev.rappel.cli.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import com.tngtech.archunit.ArchConfiguration;
import com.tngtech.archunit.core.domain.JavaClasses;
import com.tngtech.archunit.core.domain.JavaConstructorCall;
import com.tngtech.archunit.core.domain.JavaField;
import com.tngtech.archunit.core.domain.JavaModifier;
import com.tngtech.archunit.core.importer.ClassFileImporter;
import com.tngtech.archunit.core.importer.ImportOption;
import dev.rappel.engine.module.GuardVerdict;
import dev.rappel.engine.module.Hazard;
import dev.rappel.engine.module.HazardKind;
import dev.rappel.engine.module.Note;
import dev.rappel.engine.module.NoteKind;
import dev.rappel.engine.module.Notices;
import dev.rappel.engine.module.StartReview;
import dev.rappel.engine.registry.Modules;
import dev.rappel.engine.text.Diagnostic;
import java.io.IOException;
import java.lang.reflect.Field;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Makes a new kind of note a decision. The files in {@code src/test/resources/notes} list each one, with the reason why it
 * predicts no harm. If there is no such reason, do the safe thing, or declare a hazard.
 */
@Tag("full")
final class NoticeKindsTest {
    private static final String NAME = "[a-z0-9]+(-[a-z0-9]+)*";

    private static final JavaClasses PRODUCT = ArchConfiguration.withThreadLocalScope(configuration -> {
        configuration.setResolveMissingDependenciesFromClassPath(false);
        return new ClassFileImporter()
                .withImportOption(new ImportOption.DoNotIncludeTests())
                .importPackages("dev.rappel");
    });

    @Test
    void every_kind_of_note_is_listed_with_its_reason() throws Exception {
        List<String> declared =
                constants(NoteKind.class).stream().map(NoteKind::name).toList();
        assertThat(declared).doesNotHaveDuplicates().allMatch(name -> name.matches(NAME));
        assertThat(declared).containsExactlyInAnyOrderElementsOf(listedNotes());
    }

    @Test
    void every_kind_of_hazard_is_known_to_the_accept_option() throws Exception {
        List<HazardKind> known = List.copyOf(Modules.installed().hazards().values());
        assertThat(known).containsAll(constants(HazardKind.class));
        assertThat(known).allMatch(kind -> kind.name().matches(NAME));
    }

    /** A warning about an input file is a note too. It has a code instead of a kind, so its sources are listed. */
    @Test
    void every_source_of_a_warning_about_input_is_listed_with_its_reason() throws Exception {
        List<String> sources = PRODUCT.get(Diagnostic.class).getMethodCallsToSelf().stream()
                .filter(call -> Set.of("warning", "asWarning").contains(call.getName()))
                .map(call -> call.getOriginOwner().getSimpleName())
                .toList();
        assertThat(sources)
                .containsExactlyInAnyOrderElementsOf(firstColumn(Path.of("src/test/resources/input-warnings.tsv")));
    }

    @Test
    void kinds_are_constants() {
        assertThat(callsOf(NoteKind.class, HazardKind.class))
                .filteredOn(call -> !call.getOrigin().getName().equals("<clinit>")
                        // An enum may create one for each of its constants.
                        && !(call.getOriginOwner().isEnum() && call.getOrigin().isConstructor()))
                .isEmpty();
    }

    @Test
    void only_kinds_create_notices() {
        assertThat(callsOf(Note.class, Hazard.class))
                .allMatch(call -> call.getOriginOwner().getPackageName().equals(Note.class.getPackageName()));
    }

    @Test
    void only_plug_ins_pass_notes_as_plain_text() {

        assertThat(callsOf(GuardVerdict.Allowed.class, StartReview.class))
                .filteredOn(call -> call.getTarget().getRawParameterTypes().size() > 1)
                .allMatch(call -> call.getTarget().getRawParameterTypes().stream()
                        .anyMatch(type -> type.isEquivalentTo(Notices.class)));
    }

    /** Returns the calls of these types' constructors from other classes. */
    private static List<JavaConstructorCall> callsOf(Class<?>... types) {
        return Stream.of(types)
                .flatMap(type -> PRODUCT.get(type).getConstructorCallsToSelf().stream())
                .filter(call -> !call.getOriginOwner().equals(call.getTargetOwner()))
                .toList();
    }

    /** Returns the values of the static fields, and of the fields of enum constants, that have this type. */
    private static <T> List<T> constants(Class<T> type) throws IllegalAccessException {
        List<T> values = new ArrayList<>();
        for (JavaField declared : PRODUCT.get(type).getFieldsWithTypeOfSelf()) {
            Field field = declared.reflect();
            field.setAccessible(true);
            if (declared.getModifiers().contains(JavaModifier.STATIC)) {
                values.add(type.cast(field.get(null)));
            } else if (declared.getOwner().isEnum()) {
                for (Object constant : field.getDeclaringClass().getEnumConstants()) {
                    values.add(type.cast(field.get(constant)));
                }
            }
        }
        return values;
    }

    private static List<String> listedNotes() throws IOException {
        List<String> names = new ArrayList<>();
        try (Stream<Path> files = Files.list(Path.of("src/test/resources/notes"))) {
            for (Path file : files.toList()) {
                names.addAll(firstColumn(file));
            }
        }
        return names;
    }

    private static List<String> firstColumn(Path file) throws IOException {
        List<String> lines = Files.readAllLines(file);
        assertThat(lines).as("a name, a tab and a reason").allMatch(line -> line.matches("\\S+\t\\S.*"));
        return lines.stream().map(line -> line.substring(0, line.indexOf('\t'))).toList();
    }
}
