package dev.rappel.dist;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.InputStream;
import java.lang.reflect.Constructor;
import java.lang.reflect.Method;
import java.nio.CharBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Compares compiled classes with the same classes as the JVM links them. */
final class CallSiteCompilerTest {
    public interface Switches {
        static String describe(@Nullable Object value) {
            return switch (value) {
                case null -> "null";
                case String text when text.isEmpty() -> "empty";
                case String text when text.isBlank() -> "blank";
                case Integer number -> constant(number);
                case CharSequence _, int[] _ -> "sequence";
                default -> "other";
            };
        }

        private static String constant(Integer number) {
            return switch (number) {
                case 1 -> "one";
                case Integer _ -> "number";
            };
        }
    }

    public record Fields(@Nullable String text, long count, double ratio, boolean flag) {}

    @Test
    void a_switch_chooses_the_same_case() throws Exception {
        Class<?> compiled = compile(Switches.class);

        assertThat(compiled.getDeclaredMethods())
                .filteredOn(Method::isSynthetic)
                .hasSize(1);
        Method describe = compiled.getMethod("describe", Object.class);
        for (Object value :
                Arrays.asList(null, "", " ", "x", 1, 2, CharBuffer.allocate(0), new int[0], Optional.empty())) {
            assertThat(describe.invoke(null, value)).isEqualTo(Switches.describe(value));
        }
    }

    @Test
    void records_compare_and_hash_the_same() throws Exception {
        Class<?> compiled = compile(Fields.class);
        List<Fields> samples = List.of(
                new Fields(null, 0, 0.0, false),
                new Fields("a", 0, 0.0, false),
                new Fields("a", 1L << 40, 0.0, false),
                new Fields("a", 0, -0.0, false),
                new Fields("a", 0, Double.NaN, false),
                new Fields("a", 0, 0.0, true));

        assertThat(compiled.getDeclaredMethods())
                .filteredOn(Method::isSynthetic)
                .hasSize(2);
        for (Fields one : samples) {
            assertThat(copy(one, compiled)).hasSameHashCodeAs(one).isNotEqualTo(one);
            for (Fields other : samples) {
                assertThat(copy(one, compiled).equals(copy(other, compiled))).isEqualTo(one.equals(other));
            }
        }
    }

    private static Object copy(Fields fields, Class<?> type) throws ReflectiveOperationException {
        Constructor<?> constructor = type.getConstructors()[0];
        return constructor.newInstance(fields.text(), fields.count(), fields.ratio(), fields.flag());
    }

    private static Class<?> compile(Class<?> type) throws IOException {
        try (InputStream in = type.getResourceAsStream("/" + type.getName().replace('.', '/') + ".class")) {
            byte[] bytes = CallSiteCompiler.compile(in.readAllBytes());
            return new ClassLoader(null) {
                Class<?> define() {
                    return defineClass(null, bytes, 0, bytes.length);
                }
            }.define();
        }
    }
}
