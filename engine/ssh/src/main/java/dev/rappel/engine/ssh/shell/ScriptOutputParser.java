package dev.rappel.engine.ssh.shell;

import dev.rappel.engine.module.OutputListener;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/** Extracts one script's stdout and stderr from between their markers. */
final class ScriptOutputParser implements RemoteCommand.OutputCondition<ScriptOutput> {
    /** Thrown if the shell exits before printing the script's end marker. */
    static final class Ended extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Ended() {
            super(null, null, false, false);
        }
    }

    /** Thrown if the script exceeds the output limit. */
    static final class OutputTooLarge extends RuntimeException {
        private static final long serialVersionUID = 1L;

        OutputTooLarge() {
            super(null, null, false, false);
        }
    }

    private final byte[] begin;
    private final byte[] end;
    private final int maxBytes;
    private boolean outBegun;
    private boolean errBegun;
    private @Nullable LineFollower outLines;
    private @Nullable LineFollower errLines;

    ScriptOutputParser(byte[] begin, byte[] end, int maxBytes) {
        this.begin = begin;
        this.end = end;
        this.maxBytes = maxBytes;
    }

    /** Also passes each line to the listener as soon as it is complete. */
    void follow(OutputListener listener) {
        outLines = new LineFollower(end, line -> listener.line(false, line));
        errLines = new LineFollower(end, line -> listener.line(true, line));
    }

    @Override
    public @Nullable ScriptOutput at(PendingBytes out, PendingBytes err) {
        outBegun = outBegun || begun(out);
        errBegun = errBegun || begun(err);
        int outEnd = outBegun ? out.find(end) : -1;
        int errEnd = errBegun ? err.find(end) : -1;
        if (outBegun && outLines != null) {
            outLines.advance(out, outEnd);
        }
        if (errBegun && errLines != null) {
            errLines.advance(err, errEnd);
        }
        int line = outEnd < 0 ? -1 : out.lineEnd(outEnd + 1);
        if (line >= 0 && errEnd >= 0 && err.lineEnd(errEnd + 1) >= 0) {
            String status = new String(out.copy(outEnd + end.length, line), StandardCharsets.US_ASCII).strip();
            ScriptOutput output = new ScriptOutput(Integer.parseInt(status), out.copy(0, outEnd), err.copy(0, errEnd));
            out.drop(line + 1);
            err.drop(err.lineEnd(errEnd + 1) + 1);
            return output;
        }
        if (out.size() > maxBytes + 4096 || err.size() > maxBytes + 4096) {
            out.drop(out.size());
            err.drop(err.size());
            throw new OutputTooLarge();
        }
        if (out.ended() || err.ended()) {
            throw new Ended();
        }
        return null;
    }

    private boolean begun(PendingBytes stream) {
        int at = stream.find(begin);
        if (at < 0) {
            return false;
        }
        stream.drop(at + begin.length);
        return true;
    }
}
