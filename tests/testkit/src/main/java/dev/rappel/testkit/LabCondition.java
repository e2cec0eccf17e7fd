package dev.rappel.testkit;

import com.sun.security.auth.module.UnixSystem;
import dev.rappel.engine.text.SearchPath;
import java.io.IOException;
import java.math.BigInteger;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips lab tests without root or Docker. With {@code -Dlab.required}, as in CI, it fails them. */
final class LabCondition implements ExecutionCondition {
    private static final String CAPABILITIES = "CapEff:";
    private static final int CAP_SYS_ADMIN = 21;

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        return evaluate(isPrivileged(), LabCondition::isOnPath, Boolean.getBoolean("lab.required"));
    }

    /** Root in an ordinary container cannot start Docker. */
    private static boolean isPrivileged() {
        try (Stream<String> status = Files.lines(Path.of("/proc/self/status"))) {
            return new UnixSystem().getUid() == 0 && status.anyMatch(LabCondition::grantsAdministration);
        } catch (IOException notLinux) {
            return false;
        }
    }

    static boolean grantsAdministration(String statusLine) {
        return statusLine.startsWith(CAPABILITIES)
                && new BigInteger(statusLine.substring(CAPABILITIES.length()).strip(), 16).testBit(CAP_SYS_ADMIN);
    }

    static ConditionEvaluationResult evaluate(boolean root, Predicate<String> installed, boolean required) {
        Optional<String> missing = missing(root, installed);
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("a lab can be started");
        }
        if (required) {
            throw new ExtensionConfigurationException("Lab tests are required, but they need " + missing.get());
        }
        return ConditionEvaluationResult.disabled("a lab needs " + missing.get());
    }

    private static Optional<String> missing(boolean root, Predicate<String> installed) {
        if (!root) {
            return Optional.of("root, with all its capabilities");
        }
        return installed.test("docker") || installed.test("apt-get")
                ? Optional.empty()
                : Optional.of("Docker, or apt-get to install it");
    }

    private static boolean isOnPath(String command) {
        return SearchPath.parse(System.getenv().getOrDefault("PATH", ""))
                .find(command)
                .isPresent();
    }
}
