package dev.rappel.modules.patroni.host;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.module.Disruption;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class HostInstancesTest {
    private static String process(int pid, String unit, String environ, String... files) {
        return "process " + pid + " " + unit + "\nenviron " + encode(environ) + "\n"
                + Stream.of(files).map(file -> "file " + encode(file) + "\n").collect(Collectors.joining());
    }

    private static String encode(String text) {
        return Base64.getEncoder().encodeToString(text.getBytes(StandardCharsets.UTF_8));
    }

    private static String member(String scope) {
        return "{scope: " + scope + ", name: a, restapi: {listen: '0.0.0.0:8008'}}";
    }

    @Test
    void later_files_and_the_environment_override_the_configuration() {
        PatroniConfig config = HostInstances.parse(process(
                        7,
                        "patroni.service",
                        "PATRONI_CITUS_GROUP=2\0PATRONI_RESTAPI_PASSWORD=a=b\0",
                        member("x"),
                        "",
                        "restapi: {certfile: c.pem}"))
                .processes()
                .getFirst()
                .config();

        assertThat(config.apiUrl()).contains("https://127.0.0.1:8008");
        assertThat(config.cluster()).isEqualTo("x/2");
        assertThat(config.get("restapi.authentication.password")).contains("a=b");
    }

    @Test
    void the_environment_may_hold_the_whole_configuration() {
        PatroniConfig config = HostInstances.parse(
                        process(7, "-", "PATRONI_CONFIGURATION=" + member("x") + "\0PATRONI_ETCD_HOSTS=h:2379\0"))
                .processes()
                .getFirst()
                .config();

        assertThat(config.cluster()).isEqualTo("x");
        assertThat(config.usesEtcdV2()).isTrue();
    }

    @Test
    void only_the_instance_in_an_interrupted_unit_is_affected() {
        HostInstances instances = HostInstances.parse(process(7, "patroni@x.service", "", member("x"))
                + process(8, "patroni@y.service", "", member("y"))
                + "enabled patroni@z.service inactive\naffected patroni@y.service\n");

        assertThat(instances.processes())
                .filteredOn(process -> instances.isAffected(process.unit(), List.of(new Disruption.Unit("patroni@y"))))
                .map(PatroniProcess::pid)
                .containsExactly(8L);
        assertThat(instances.stoppedUnits()).containsExactly("patroni@z.service");
    }

    @Test
    void a_server_is_an_orphan_unless_a_patroni_of_its_scope_runs() {
        String running = process(7, "patroni@x.service", "", member("x"));
        String stopped = "enabled patroni@y.service inactive\n";

        assertThat(HostInstances.parse(running + "server - x\n").orphans()).isEmpty();
        assertThat(HostInstances.parse(running + "server - y\n").orphans()).hasSize(1);
        assertThat(HostInstances.parse(running + stopped + "server patroni@y.service x\n")
                        .orphans())
                .as("another Citus group")
                .hasSize(1);
        assertThat(HostInstances.parse(stopped + "server - \n").orphans())
                .as("started by hand")
                .hasSize(1);
        assertThat(HostInstances.parse("server - \n").orphans())
                .as("a restored copy")
                .isEmpty();
    }

    @Test
    void an_instance_that_cannot_be_read_is_reported_without_its_content() {
        assertThat(HostInstances.parse(process(7, "-", "", "password: [opensesame"))
                        .unreadable())
                .singleElement()
                .asString()
                .contains("not valid YAML")
                .doesNotContain("opensesame");
        assertThat(HostInstances.parse("process 7 -\nenviron \nunreadable /etc/p.yml\n")
                        .unreadable())
                .hasSize(1);
        assertThat(HostInstances.parse("enabled patroni.service active\n").unreadable())
                .hasSize(1);
    }
}
