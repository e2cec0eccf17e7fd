package dev.rappel.lab.load;

import com.google.protobuf.ByteString;
import java.util.Arrays;

/** Computes the exclusive range ends that etcd expects. */
final class KeyRangeEnd {
    private KeyRangeEnd() {}

    /** Returns the first key after all keys that start with {@code prefix}. */
    static ByteString endOf(ByteString prefix) {
        byte[] bytes = prefix.toByteArray();
        for (int i = bytes.length - 1; i >= 0; i--) {
            if (bytes[i] != (byte) 0xff) {
                bytes[i]++;
                return ByteString.copyFrom(Arrays.copyOf(bytes, i + 1));
            }
        }
        // All bytes are 0xff: use a single zero byte, which etcd reads as "no upper bound".
        return ByteString.copyFrom(new byte[1]);
    }

    /** Returns the key that immediately follows {@code key} in byte order. */
    static ByteString after(ByteString key) {
        return key.concat(ByteString.copyFrom(new byte[1]));
    }
}
