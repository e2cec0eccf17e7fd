package dev.rappel.shards;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import org.jspecify.annotations.Nullable;
import org.junit.platform.engine.TestExecutionResult;
import org.junit.platform.engine.UniqueId;
import org.junit.platform.engine.support.descriptor.MethodSource;
import org.junit.platform.launcher.TestExecutionListener;
import org.junit.platform.launcher.TestIdentifier;
import org.junit.platform.launcher.TestPlan;

/**
 * Appends the result of each test class to the file in {@code -Dshard.report} as soon as the class ends, so that a
 * stopped shard knows which classes have passed. Without that property it does nothing.
 */
public final class ShardReport implements TestExecutionListener {
    /** A unique ID has a segment for the engine, one for the top-level class, and more for what is in the class. */
    private static final int CLASS_SEGMENTS = 2;

    private final Optional<Path> file;
    private final Map<String, ClassResult> running = new HashMap<>();
    private @Nullable TestPlan plan;

    public ShardReport() {
        this.file = Optional.ofNullable(System.getProperty("shard.report")).map(Path::of);
    }

    ShardReport(Path file) {
        this.file = Optional.of(file);
    }

    @Override
    public synchronized void testPlanExecutionStarted(TestPlan plan) {
        this.plan = plan;
    }

    @Override
    public synchronized void executionStarted(TestIdentifier node) {
        if (isReported(node)) {
            ClassResult result = resultOf(node);
            if (node.isTest()) {
                result.testStarted();
            }
        }
    }

    @Override
    public synchronized void executionSkipped(TestIdentifier node, String reason) {
        if (isReported(node)) {
            resultOf(node).addSkipped(nameOf(node), reason);
            writeIfClass(node);
        }
    }

    @Override
    public synchronized void executionFinished(TestIdentifier node, TestExecutionResult execution) {
        if (!isReported(node)) {
            return;
        }
        ClassResult result = resultOf(node);
        String reason = execution
                .getThrowable()
                .map(cause -> Objects.requireNonNullElse(cause.getMessage(), cause.toString()))
                .orElse("no reason given");
        // A container fails or aborts in its set-up or tear-down, and may then report none of its tests.
        switch (execution.getStatus()) {
            case FAILED -> result.addFailed(nameOf(node), reason);
            case ABORTED -> result.addSkipped(nameOf(node), reason.replace("Assumption failed: ", ""));
            case SUCCESSFUL -> {
                if (node.isTest()) {
                    result.addPassed();
                }
            }
        }
        writeIfClass(node);
    }

    private boolean isReported(TestIdentifier node) {
        return file.isPresent() && depthOf(node) >= CLASS_SEGMENTS;
    }

    private ClassResult resultOf(TestIdentifier node) {
        return running.computeIfAbsent(
                classOf(node), name -> new ClassResult(name.substring(name.lastIndexOf('.') + 1)));
    }

    private void writeIfClass(TestIdentifier node) {
        if (depthOf(node) != CLASS_SEGMENTS) {
            return;
        }
        String lines = resultOf(node).format();
        running.remove(classOf(node));
        try {
            // One write in append mode, because several JVMs may share the file.
            Files.writeString(file.orElseThrow(), lines, StandardOpenOption.CREATE, StandardOpenOption.APPEND);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns the method's name, followed by the display name of a variant or a generated test. */
    private String nameOf(TestIdentifier node) {
        if (depthOf(node) == CLASS_SEGMENTS) {
            return "the whole class";
        }
        if (depthOf(node) == CLASS_SEGMENTS + 1 && node.getSource().orElse(null) instanceof MethodSource method) {
            return method.getMethodName();
        }
        return nameOf(Objects.requireNonNull(plan).getParent(node).orElseThrow()) + " " + node.getDisplayName();
    }

    private static String classOf(TestIdentifier node) {
        UniqueId.Segment segment = node.getUniqueIdObject().getSegments().get(CLASS_SEGMENTS - 1);
        return segment.getValue();
    }

    private static int depthOf(TestIdentifier node) {
        return node.getUniqueIdObject().getSegments().size();
    }
}
