package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import org.junit.jupiter.api.Test;

/** The answers of 3.5.33 when it is asked to validate a downgrade. */
final class DowngradeStatusTest {
    private static DowngradeStatus said(String why) {
        return DowngradeStatus.of(RpcFailureExplainerTest.explain(Status.UNKNOWN.withDescription(why)));
    }

    @Test
    void only_a_clear_answer_counts() {
        assertThat(said("etcdserver: cluster has a downgrade job in progress")).isEqualTo(DowngradeStatus.ON);
        assertThat(said("etcdserver: invalid downgrade target version")).isEqualTo(DowngradeStatus.OFF);
        assertThat(said("no answer in time")).isEqualTo(DowngradeStatus.UNKNOWN);
        assertThat(said("etcdserver: leader changed")).isEqualTo(DowngradeStatus.UNKNOWN);
    }
}
