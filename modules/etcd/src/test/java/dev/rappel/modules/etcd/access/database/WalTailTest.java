package dev.rappel.modules.etcd.access.database;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import com.google.protobuf.ByteString;
import io.etcd.jetcd.api.DeleteRangeRequest;
import io.etcd.jetcd.api.RangeRequest;
import io.etcd.jetcd.api.RequestOp;
import io.etcd.jetcd.api.TxnRequest;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

final class WalTailTest {
    private static final ByteString PUT = request(4, ByteString.copyFromUtf8("\n\1k"));
    private static final ByteString LEASE_GRANT = request(8, ByteString.EMPTY);

    private final ByteArrayOutputStream segment = new ByteArrayOutputStream();
    private final WalChecksum checksum = new WalChecksum(0);

    private static ByteString request(int field, ByteString content) {
        return ProtoFields.EMPTY
                .with(100, ByteString.EMPTY)
                .with(field, content)
                .toBytes();
    }

    @Test
    void entries_beyond_the_database_are_pending_whether_or_not_they_are_committed() throws Exception {
        log(2, 5, PUT);
        log(2, 6, LEASE_GRANT);
        log(2, 7, PUT);
        log(3, 8, ByteString.EMPTY);

        WalTail tail = read(5);

        assertThat(tail.pending()).extracting(WalEntry::request).containsExactly(LEASE_GRANT, PUT);
        assertThat(tail.pendingWrites()).isEqualTo(1);
        assertThat(tail.lastWrite()).contains(new LogPosition(2, 7));
        assertThat(tail.end()).isEqualTo(new LogPosition(3, 8));
        assertThat(read(8)).isEqualTo(new WalTail(tail.end(), tail.lastWrite(), List.of()));
    }

    @Test
    void reads_and_v2_requests_are_no_writes() throws Exception {
        RequestOp read = RequestOp.newBuilder()
                .setRequestRange(RangeRequest.getDefaultInstance())
                .build();
        RequestOp delete = RequestOp.newBuilder()
                .setRequestDeleteRange(DeleteRangeRequest.getDefaultInstance())
                .build();
        RequestOp nested = RequestOp.newBuilder()
                .setRequestTxn(TxnRequest.newBuilder().addFailure(delete))
                .build();
        log(2, 1, request(6, TxnRequest.newBuilder().addSuccess(read).build().toByteString()));
        log(
                2,
                2,
                ProtoFields.EMPTY.with(4, ByteString.copyFromUtf8("a v2 value")).toBytes());
        assertThat(read(0).pending()).isEmpty();

        log(2, 3, request(6, TxnRequest.newBuilder().addSuccess(nested).build().toByteString()));
        assertThat(read(0).pendingWrites()).isEqualTo(1);
    }

    @Test
    void a_new_leader_overwrites_uncommitted_entries() throws Exception {
        log(2, 6, PUT);
        log(2, 7, PUT);
        log(3, 6, ByteString.EMPTY);

        assertThat(read(5)).isEqualTo(new WalTail(new LogPosition(3, 6), Optional.empty(), List.of()));
    }

    @Test
    void nothing_counts_after_a_gap() throws Exception {
        log(2, 6, PUT);
        log(2, 900, PUT);

        assertThat(read(5).end()).isEqualTo(new LogPosition(2, 6));
    }

    @Test
    void a_damaged_record_is_never_replayed() throws Exception {
        log(2, 6, PUT);
        int _ = checksum.add(PUT);
        log(2, 7, PUT);
        WalTail.Reader reader = new WalTail.Reader(5);

        assertThatIOException().isThrownBy(() -> reader.read(new ByteArrayInputStream(segment.toByteArray())));
        assertThat(reader.tail().pendingWrites()).isEqualTo(1);
    }

    @Test
    void the_checksum_continues_from_the_previous_segment() throws Exception {
        // One checksum over both segments is the oracle for the reader, which knows only its value.
        int previous = checksum.add(ByteString.copyFromUtf8("the first segment"));
        new WalRecord(WalRecord.CRC, previous, ByteString.EMPTY).writeTo(segment);
        log(2, 6, PUT);

        assertThat(read(5).pendingWrites()).isEqualTo(1);
    }

    private void log(long term, long index, ByteString request) throws IOException {
        ByteString entry =
                ProtoFields.EMPTY.with(2, term).with(3, index).with(4, request).toBytes();
        new WalRecord(WalRecord.ENTRY, checksum.add(entry), entry).writeTo(segment);
    }

    private WalTail read(long applied) throws IOException {
        WalTail.Reader reader = new WalTail.Reader(applied);
        reader.read(new ByteArrayInputStream(segment.toByteArray()));
        return reader.tail();
    }
}
