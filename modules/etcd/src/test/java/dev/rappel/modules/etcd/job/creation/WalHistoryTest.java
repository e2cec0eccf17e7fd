package dev.rappel.modules.etcd.job.creation;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class WalHistoryTest {
    /** Each word is a record's type and its data in hex. The member's ID is 7. */
    @ParameterizedTest
    @CsvSource({
        "no entry, 5:08001000, EMPTY",
        "initial member and own vote, 2:080110011801 3:08021007, NOT_JOINED",
        "vote for a peer, 2:080110011801 3:08021008, UNWRITTEN",
        "entry of a new leader, 2:080010021802, UNWRITTEN",
        "alarm, 2:08001002180222025200, UNWRITTEN",
        "v2 bookkeeping, 2:1002220a12035055541a032f302f, UNWRITTEN",
        "v2 key, 2:1002220a12035055541a032f312f, USED",
        "put, 2:100222022200 2:1003, USED",
        "lease, 2:100222024200, USED",
        "added member, 2:080110021805, USED",
        "restored, 2:080110011801 5:08011001, USED"
    })
    void classifies_a_log(String name, String records, WalHistory expected) {
        assertThat(WalHistory.parse(segment(records))).as(name).contains(expected);
    }

    @Test
    void an_incomplete_log_proves_nothing() {
        byte[] segment = segment("2:080110011801");
        assertThat(WalHistory.parse(Arrays.copyOf(segment, 32))).isEmpty();
        assertThat(WalHistory.parse(new byte[512])).isEmpty();
        segment[500] = 1;
        assertThat(WalHistory.parse(segment)).isEmpty();
    }

    private static byte[] segment(String records) {
        ByteBuffer frames = ByteBuffer.allocate(512).order(ByteOrder.LITTLE_ENDIAN);
        for (String record : ("4: 1:0807 " + records).split(" ", -1)) {
            String data = record.substring(2);
            byte[] bytes =
                    HexFormat.of().parseHex("080%c1a%02x%s".formatted(record.charAt(0), data.length() / 2, data));
            int padding = -bytes.length & 7;
            frames.putLong(bytes.length | (padding == 0 ? 0 : (0x80L | padding) << 56))
                    .put(bytes)
                    .put(new byte[padding]);
        }
        return frames.array();
    }
}
