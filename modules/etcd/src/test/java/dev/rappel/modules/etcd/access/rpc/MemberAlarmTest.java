package dev.rappel.modules.etcd.access.rpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.etcd.jetcd.api.AlarmMember;
import org.junit.jupiter.api.Test;

final class MemberAlarmTest {
    @Test
    void alarms_have_etcds_names() {
        assertThat(told(1)).isEqualTo(new MemberAlarm(7, "NOSPACE"));
        assertThat(told(2)).isEqualTo(new MemberAlarm(7, "CORRUPT"));
        assertThat(told(2).isCorrupt()).isTrue();
    }

    private static MemberAlarm told(int number) {
        return MemberAlarm.of(
                AlarmMember.newBuilder().setMemberID(7).setAlarmValue(number).build());
    }
}
