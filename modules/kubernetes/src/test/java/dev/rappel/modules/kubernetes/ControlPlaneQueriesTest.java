package dev.rappel.modules.kubernetes;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import dev.rappel.modules.systemd.ProcessFinder;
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
final class ControlPlaneQueriesTest {
    private static final String API_SERVER = """
            process 9 kube-apiserver --etcd-servers https://a:2379
            """;
    private static final String ETCD = """
            process 7 etcd; put proc/net/fib_trie '|-- 192.0.2.1' '/32 host LOCAL'
            put proc/net/tcp '1: 010200C0:9C40 090200C0:094C 01 0:0 0:0 0 0 0 5 1'
            put etc/hosts '192.0.2.1 a'; tool getent 'echo 192.0.2.1 STREAM a'
            tool ss 'echo "0   0   192.0.2.1:40000   [::ffff:192.0.2.9]:2380"'; tool ip 'echo 2: eth0 inet 192.0.2.1/24'
            """;

    /** Each row has a name, a fixture, a query, a pattern of its answer, and whether its programs are killed too. */
    static Stream<Arguments> queries() {
        return Stream.of(
                row(
                        "API server",
                        API_SERVER + ETCD,
                        after(ProcessFinder.WITH_MANIFESTS, "api-server.sh"),
                        "server kube-apiserver.service 95.08.*address 192.0.2.1.*peer 192.0.2.9\nresolved a 192.0.2.1",
                        false),
                row("etcd only", ETCD, after(ProcessFinder.WITH_MANIFESTS, "etcd-only.sh"), "address 192.0.2.1", true),
                row(
                        "component",
                        API_SERVER,
                        after(ProcessFinder.WITH_MANIFESTS, "component.sh", "kube-apiserver", "proc/uptime"),
                        "pid 9.*changed.*",
                        false),
                row(
                        "static pods",
                        "process 5 kubelet; put etc/kubernetes/manifests/a x",
                        after(ProcessFinder.WITH_MANIFESTS, "static-pods.sh"),
                        "kubelet running.*eAo=.*",
                        false),
                row(
                        "stopped",
                        "tool systemctl 'echo ActiveState=failed'",
                        after(ProcessFinder.WITH_MANIFESTS, "stopped.sh", "etcd", "etcd.service"),
                        "stopped",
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

    private static QueryFaults.Query after(String functions, String resource, String... parameters) {
        return SafetyQuery.of(
                resource, functions + ScriptFactory.text(ControlPlaneQueriesTest.class, resource), parameters)::output;
    }
}
