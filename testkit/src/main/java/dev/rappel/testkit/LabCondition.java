package dev.rappel.testkit;

import com.sun.security.auth.module.UnixSystem;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.extension.ConditionEvaluationResult;
import org.junit.jupiter.api.extension.ExecutionCondition;
import org.junit.jupiter.api.extension.ExtensionConfigurationException;
import org.junit.jupiter.api.extension.ExtensionContext;

/** Skips lab tests without root or Docker. With {@code -Dlab.required}, as in CI, it fails them. */
final class LabCondition implements ExecutionCondition {
    private static final AtomicBoolean REPORTED = new AtomicBoolean();

    @Override
    public ConditionEvaluationResult evaluateExecutionCondition(ExtensionContext context) {
        ConditionEvaluationResult result =
                evaluate(new UnixSystem().getUid() == 0, LabCondition::isOnPath, Boolean.getBoolean("lab.required"));
        if (result.isDisabled() && !REPORTED.getAndSet(true)) {
            result.getReason().ifPresent(System.out::println);
        }
        return result;
    }

    static ConditionEvaluationResult evaluate(boolean root, Predicate<String> installed, boolean required) {
        Optional<String> missing = missing(root, installed);
        if (missing.isEmpty()) {
            return ConditionEvaluationResult.enabled("a lab can be started");
        }
        if (required) {
            throw new ExtensionConfigurationException("Lab tests are required, but they need " + missing.get());
        }
        return ConditionEvaluationResult.disabled("Lab tests are skipped: they need " + missing.get());
    }

    private static Optional<String> missing(boolean root, Predicate<String> installed) {
        if (!root) {
            return Optional.of("root");
        }
        return installed.test("docker") || installed.test("apt-get")
                ? Optional.empty()
                : Optional.of("Docker, or apt-get to install it");
    }

    private static boolean isOnPath(String command) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator, -1))
                .anyMatch(directory -> Files.isExecutable(Path.of(directory, command)));
    }
}
