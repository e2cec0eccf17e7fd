package dev.rappel.cli.rehearse;

import dev.rappel.engine.text.QuantityText;
import dev.rappel.lab.process.ProgressListener;
import java.io.FilterOutputStream;
import java.io.IOException;
import java.io.OutputStream;

/** Reports how much of an expected size has been written. */
final class ProgressOutput extends FilterOutputStream {
    private static final long REPORT_EVERY_BYTES = 1 << 20;

    private final ProgressListener.Step step;
    private final long expected;
    private long written;
    private long reported;

    ProgressOutput(OutputStream out, ProgressListener.Step step, long expected) {
        super(out);
        this.step = step;
        this.expected = expected;
    }

    @Override
    public void write(byte[] bytes, int offset, int length) throws IOException {
        out.write(bytes, offset, length);
        written += length;
        if (written - reported >= REPORT_EVERY_BYTES) {
            reported = written;
            step.now(QuantityText.size(written) + " of " + QuantityText.size(expected));
        }
    }
}
