package dev.rappel.modules.patroni;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessSupervisors;
import dev.rappel.testkit.QueryFaults;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** Each safety query gives its usual answer or none under the faults of {@link QueryFaults}. */
@Tag("full")
final class PatroniQueriesTest {
    private static final String SERVER = """
            process 7 patroni /config; process 8 postgres; put ./config x; put data/postmaster.opts -D
            put data/postgresql.conf restore_command=x
            ln -s "$PWD" proc/7/cwd; ln -s "$PWD/data" proc/8/cwd; ln -s /postgres proc/8/exe
            """;

    /** Each row has a name, a fixture, a query, a pattern of its answer, and whether its programs are killed too. */
    static Stream<Arguments> queries() {
        return Stream.of(
                row(
                        "instances",
                        SERVER,
                        after(ProcessSupervisors.SCRIPT, "host/discover.sh"),
                        "process 7.*file eAo=.*",
                        false),
                row(
                        "postmaster",
                        SERVER,
                        script("host/postmaster.sh", "7", "data"),
                        "binary /postgres.*restore_command=x",
                        false));
    }

    @ParameterizedTest(name = "{0}")
    @MethodSource("queries")
    void a_fault_never_changes_the_answer(
            String name,
            String fixture,
            QueryFaults.Query query,
            String answer,
            boolean killPrograms,
            @TempDir Path root)
            throws Exception {
        assertThat(new QueryFaults(root, fixture).violations(query, answer, killPrograms))
                .as(name)
                .isEmpty();
    }

    private static Arguments row(
            String name, String fixture, QueryFaults.Query query, String answer, boolean killPrograms) {
        return Arguments.of(name, fixture, query, answer, killPrograms);
    }

    private static QueryFaults.Query script(String resource, String... parameters) {
        return after("", resource, parameters);
    }

    private static QueryFaults.Query after(String functions, String resource, String... parameters) {
        return SafetyQuery.of(resource, functions + ScriptFactory.text(PatroniQueriesTest.class, resource), parameters)
                ::output;
    }
}
