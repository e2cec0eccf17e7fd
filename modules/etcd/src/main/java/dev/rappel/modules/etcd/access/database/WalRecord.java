package dev.rappel.modules.etcd.access.database;

import com.google.protobuf.ByteString;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.util.Optional;

/**
 * A {@code walpb.Record}. In a segment, each follows a little-endian length, whose top byte holds the padding; the
 * preallocated rest is zero (server/storage/wal).
 *
 * @param crc the CRC-32C of the data of all records up to this one
 */
public record WalRecord(int type, int crc, ByteString data) {
    public static final int METADATA = 1;
    public static final int ENTRY = 2;
    public static final int HARD_STATE = 3;
    public static final int CRC = 4;
    public static final int SNAPSHOT = 5;

    private static final int ALIGNMENT = 8;
    private static final int PADDING_SHIFT = 56;
    private static final long HAS_PADDING = 0x80;

    /** The size of a segment. A larger length can only be damage. */
    private static final int MAX_LENGTH = 64_000_000;

    /**
     * Returns the next record; empty at the zeros that end the log.
     *
     * @throws IOException if the bytes end, or are no record
     */
    public static Optional<WalRecord> read(InputStream frames) throws IOException {
        DataInputStream in = new DataInputStream(frames);
        long header = Long.reverseBytes(in.readLong());
        if (header == 0) {
            return Optional.empty();
        }
        int length = (int) header;
        if (length < 0 || length > MAX_LENGTH) {
            throw new IOException("a WAL record claims " + Integer.toUnsignedString(length) + " bytes");
        }
        byte[] bytes = new byte[length];
        in.readFully(bytes);
        in.skipNBytes(header >>> PADDING_SHIFT & (ALIGNMENT - 1));
        ProtoFields record = ProtoFields.parse(ByteString.copyFrom(bytes));
        return Optional.of(new WalRecord((int) record.number(1), (int) record.number(2), record.bytes(3)));
    }

    /** Writes the record with its length and padding. */
    public void writeTo(OutputStream frames) throws IOException {
        ByteString record = ProtoFields.EMPTY
                .with(1, type)
                .with(2, Integer.toUnsignedLong(crc))
                .with(3, data)
                .toBytes();
        int padding = Math.floorMod(-record.size(), ALIGNMENT);
        long header = record.size() | (padding == 0 ? 0 : (HAS_PADDING | padding) << PADDING_SHIFT);
        new DataOutputStream(frames).writeLong(Long.reverseBytes(header));
        record.writeTo(frames);
        frames.write(new byte[padding]);
    }

    public ProtoFields fields() throws IOException {
        return ProtoFields.parse(data);
    }
}
