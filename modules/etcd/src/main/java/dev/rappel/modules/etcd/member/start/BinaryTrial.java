package dev.rappel.modules.etcd.member.start;

import dev.rappel.engine.module.HostAccess;
import dev.rappel.engine.text.Failure;
import dev.rappel.modules.SafetyQuery;
import dev.rappel.modules.ScriptFactory;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/** Runs an etcd binary with {@code --version}, which parses its flags without starting a member. */
public final class BinaryTrial {
    private static final String SCRIPT = ScriptFactory.text(BinaryTrial.class, "try-binary.sh");

    private BinaryTrial() {}

    /** Returns the error with which a binary rejects these flags. An image, which cannot be run, rejects none. */
    public static Optional<String> rejection(HostAccess host, String binary, List<String> flags)
            throws Failure, InterruptedException {
        return binary.startsWith("/")
                ? query(binary, flags).lines(host).stream().findFirst()
                : Optional.empty();
    }

    /** Returns a query whose first line is that error. */
    static SafetyQuery query(String binary, List<String> flags) {
        return SafetyQuery.of(
                binary, SCRIPT, Stream.concat(Stream.of(binary), flags.stream()).toArray(String[]::new));
    }
}
