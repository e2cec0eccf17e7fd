package dev.rappel.modules.etcd.access.rpc;

import io.etcd.jetcd.api.AlarmMember;
import io.etcd.jetcd.api.AlarmType;
import java.io.IOException;

/**
 * An alarm raised for a member.
 *
 * @param member the member ID; 0 if etcd cannot tell which member is corrupt
 * @param kind the alarm type, such as {@code NOSPACE} or {@code CORRUPT}
 */
public record MemberAlarm(long member, String kind) {
    public static final String CORRUPT = "CORRUPT";

    private static final String NO_SPACE = "NOSPACE";
    private static final int CORRUPT_NUMBER = 2;

    /** Converts an alarm from jetcd. CORRUPT is recognized by its number, because jetcd's enum lacks it. */
    static MemberAlarm of(AlarmMember alarm) {
        return new MemberAlarm(
                alarm.getMemberID(),
                alarm.getAlarmValue() == CORRUPT_NUMBER
                        ? CORRUPT
                        : alarm.getAlarm().name());
    }

    /** Returns the number of the alarm type in etcd's API. */
    int number() {
        return isCorrupt() ? CORRUPT_NUMBER : AlarmType.valueOf(kind).getNumber();
    }

    /** Parses a key of the database's {@code alarm} bucket. */
    public static MemberAlarm parse(byte[] stored) throws IOException {
        return of(AlarmMember.parseFrom(stored));
    }

    /** Returns the member ID and alarm type, in a stable form that callers compare. */
    @Override
    public String toString() {
        return MemberStatus.hex(member) + " " + kind;
    }

    /** Whether the database has reached its quota, so that the cluster rejects writes. */
    public boolean isNoSpace() {
        return kind.equals(NO_SPACE);
    }

    /** Whether etcd has found that the members' data differs, which neither a restart nor free space repairs. */
    public boolean isCorrupt() {
        return kind.equals(CORRUPT);
    }
}
