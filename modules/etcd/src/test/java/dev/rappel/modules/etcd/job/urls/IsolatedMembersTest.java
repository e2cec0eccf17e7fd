package dev.rappel.modules.etcd.job.urls;

import static dev.rappel.modules.etcd.job.urls.TestUrls.NEW;
import static dev.rappel.modules.etcd.job.urls.TestUrls.OLD;
import static dev.rappel.modules.etcd.job.urls.TestUrls.peerUrl;
import static dev.rappel.modules.etcd.job.urls.TestUrls.plain;
import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.modules.etcd.access.rpc.Endpoint;
import dev.rappel.modules.etcd.access.survey.ClusterProblem;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class IsolatedMembersTest {
    private final IsolatedMembers isolated = new IsolatedMembers(Set.of("a"));

    @Test
    void the_others_count_on_a_repair_only_if_the_roll_restarts_the_member() {
        assertThat(isolated.areRepairedBefore("b", Set.of("a", "b"))).isTrue();
        assertThat(isolated.areRepairedBefore("a", Set.of("a", "b"))).isFalse();
        assertThat(isolated.areRepairedBefore("b", Set.of("b"))).isFalse();
        assertThat(new IsolatedMembers(Set.of()).areRepairedBefore("b", Set.of("b")))
                .isFalse();
    }

    @Test
    void an_unfinished_change_names_the_playbook_that_finishes_it() throws Exception {
        assertThat(help(peerUrl(NEW))).contains("etcd-change-address");
        assertThat(help("https://10.0.0.1:2380")).contains("etcd-enable-tls");
        assertThat(help(peerUrl(OLD))).isEmpty();
    }

    private String help(String listener) throws Exception {
        return isolated.unrepaired(plain(), Endpoint.Url.allIn(listener), plain().peerUrls())
                .map(ClusterProblem::help)
                .orElse("");
    }
}
