package dev.rappel.modules.etcd.access.database;

import com.google.protobuf.ByteString;
import java.util.zip.CRC32C;

/** The running CRC-32C of a WAL, which continues from one segment to the next. */
public final class WalChecksum {
    private final CRC32C crc = new CRC32C();
    private int seed;

    /** @param previous the checksum of the records so far */
    public WalChecksum(int previous) {
        this.seed = previous;
    }

    /** Adds the data of a record, and returns that record's checksum. The first must have four bytes or more. */
    public int add(ByteString data) {
        byte[] bytes = data.toByteArray();
        // CRC32C takes no initial value, but XORing one into the first four bytes has the same effect.
        for (int i = 0; seed != 0 && i < bytes.length; i++, seed >>>= Byte.SIZE) {
            bytes[i] ^= (byte) seed;
        }
        crc.update(bytes);
        return (int) crc.getValue();
    }
}
