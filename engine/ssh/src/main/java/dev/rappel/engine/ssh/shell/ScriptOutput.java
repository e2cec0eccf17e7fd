package dev.rappel.engine.ssh.shell;

import java.nio.charset.StandardCharsets;

/** The output and status of a script. */
public final class ScriptOutput {
    private final int status;
    private final byte[] out;
    private final byte[] err;

    ScriptOutput(int status, byte[] out, byte[] err) {
        this.status = status;
        this.out = out;
        this.err = err;
    }

    public int status() {
        return status;
    }

    public byte[] out() {
        return out;
    }

    public String outText() {
        return new String(out, StandardCharsets.UTF_8);
    }

    public String errText() {
        return new String(err, StandardCharsets.UTF_8);
    }
}
