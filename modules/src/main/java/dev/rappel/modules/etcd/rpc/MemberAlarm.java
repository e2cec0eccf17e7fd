package dev.rappel.modules.etcd.rpc;

import io.etcd.jetcd.api.AlarmMember;
import java.io.IOException;

/**
 * An alarm of a member.
 *
 * @param member 0 where etcd does not know whose data is damaged
 * @param kind etcd's word, such as {@code NOSPACE} or {@code CORRUPT}
 */
public record MemberAlarm(long member, String kind) {
    public static final String CORRUPT = "CORRUPT";

    private static final String NO_SPACE = "NOSPACE";

    /** By its number: jetcd has no name for the worst. */
    static MemberAlarm of(AlarmMember told) {
        return new MemberAlarm(
                told.getMemberID(), told.getAlarmValue() == 2 ? CORRUPT : told.getAlarm().name());
    }

    /** Parses a key of the database's {@code alarm} bucket. */
    public static MemberAlarm parse(byte[] stored) throws IOException {
        return of(AlarmMember.parseFrom(stored));
    }

    /** The member's id and the alarm, to be compared with later ones. */
    @Override
    public String toString() {
        return MemberStatus.hex(member) + " " + kind;
    }

    /** Whether the database has reached its quota, and the cluster takes no writes. */
    public boolean isNoSpace() {
        return kind.equals(NO_SPACE);
    }

    /** Whether its member's data is damaged, which no restart and no free space heals. */
    public boolean isCorrupt() {
        return kind.equals(CORRUPT);
    }
}
