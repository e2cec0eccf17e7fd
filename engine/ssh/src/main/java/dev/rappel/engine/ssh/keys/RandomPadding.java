package dev.rappel.engine.ssh.keys;

import java.security.SecureRandom;
import net.schmizz.sshj.transport.random.Random;

/**
 * Supplies random packet padding from a buffer of several kilobytes. Generating a dozen random bytes for each packet
 * accounted for a tenth of the upload time. Thread-safe.
 */
final class RandomPadding implements Random {
    private final SecureRandom source = new SecureRandom();
    private final byte[] buffer = new byte[8 * 1024];
    private int used = buffer.length;

    @Override
    public void fill(byte[] bytes) {
        fill(bytes, 0, bytes.length);
    }

    @Override
    public synchronized void fill(byte[] bytes, int start, int length) {
        for (int done = 0; done < length; ) {
            if (used == buffer.length) {
                source.nextBytes(buffer);
                used = 0;
            }
            int count = Math.min(length - done, buffer.length - used);
            System.arraycopy(buffer, used, bytes, start + done, count);
            used += count;
            done += count;
        }
    }
}
