package dev.rappel.modules.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.engine.module.ScriptResult;
import dev.rappel.engine.text.Failure;
import dev.rappel.engine.value.SecretTexts;
import dev.rappel.engine.value.Value;
import dev.rappel.modules.Arguments;
import dev.rappel.testkit.LocalHost;
import dev.rappel.testkit.Rounds;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The results of {@code ping}, {@code getent}, {@code package_facts} and {@code service_facts}. */
class QueryModulesTest {
    private static Value at(Value value, String... keys) {
        Value found = value;
        for (String key : keys) {
            found = Objects.requireNonNull(((Value.MapValue) found).fields().get(key), key);
        }
        return found;
    }

    private static ScriptResult output(String text) {
        return new ScriptResult(0, text, "");
    }

    private static Value getent(String yaml, ScriptResult reply) throws Failure {
        return at(GetentModule.read(Arguments.of(GetentArguments.class, yaml), reply), "ansible_facts");
    }

    @Test
    @Tag("shell")
    void ping_returns_its_data() throws Exception {
        assertThat(at(
                        Rounds.observe(
                                new LocalHost(), new PingModule(), Arguments.call(PingArguments.class, "{data: x}")),
                        "ping"))
                .isEqualTo(new Value.Text("x"));
        assertThatThrownBy(() -> Rounds.observe(
                        new LocalHost(), new PingModule(), Arguments.call(PingArguments.class, "{data: crash}")))
                .isInstanceOf(Failure.class);
    }

    @Test
    void getent_hides_password_hashes() throws Exception {
        assertThat(getent("{database: shadow}", output("a:$6$hash:1::\n")).toString())
                .doesNotContain("hash");
        assertThat(getent("{database: passwd}", output("a:$6$hash:1:1::/:/bin/sh\n"))
                        .toString())
                .doesNotContain("hash");
        assertThat(SecretTexts.isIn(getent("{database: passwd}", output("a:x:1:1::/:/bin/sh\n"))))
                .isFalse();
    }

    @Test
    void getent_handles_repeated_and_missing_keys() throws Exception {
        assertThat(((Value.ListValue) at(
                                getent("{database: services}", output("a  1/tcp\na  1/udp\n")), "getent_services", "a"))
                        .items())
                .hasSize(2)
                .hasOnlyElementsOfType(Value.ListValue.class);
        ScriptResult missing = new ScriptResult(2, "", "");
        assertThat(at(getent("{database: group, key: a, fail_key: false}", missing), "getent_group", "a"))
                .isEqualTo(new Value.Nothing());
        assertThatThrownBy(() -> getent("{database: group, key: a}", missing)).hasMessageContaining("no entry a");
    }

    @Test
    void package_facts_omits_removed_packages_and_qualifies_foreign_ones() throws Exception {
        Value result = PackageFactsModule.read(output("""
            apt\ta\t1\tall\tlibs\tinstalled\tamd64
            apt\tb\t1\ti386\tlibs\tinstalled\tamd64
            apt\tc\t1\tamd64\tlibs\tconfig-files\tamd64
            rpm\td\t1\tx86_64\t2.el9\t(none)
            """));
        assertThat(((Value.MapValue) at(result, "ansible_facts", "packages")).fields())
                .containsOnlyKeys("a", "b:i386", "d");
    }

    @Test
    void service_facts_merges_units_with_unit_files() throws Exception {
        Value services = at(ServiceFactsModule.read(output("""
            sysv  [ + ]  a
            unit a.service loaded active running A
            unit b.service loaded failed failed B
            file a.service enabled unknown
            file b.service enabled unknown
            file c.service disabled inactive
            """)), "ansible_facts", "services");
        assertThat(at(services, "a", "source")).isEqualTo(new Value.Text("sysv"));
        assertThat(at(services, "a.service", "state")).isEqualTo(new Value.Text("running"));
        assertThat(at(services, "a.service", "status")).isEqualTo(new Value.Text("enabled"));
        assertThat(at(services, "b.service", "status")).isEqualTo(new Value.Text("failed"));
        assertThat(at(services, "c.service", "state")).isEqualTo(new Value.Text("inactive"));
    }
}
