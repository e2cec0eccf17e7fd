package dev.rappel.ansible.bridge;

import dev.rappel.engine.text.Failure;
import java.time.Duration;
import java.util.concurrent.BlockingDeque;
import java.util.concurrent.LinkedBlockingDeque;
import tools.jackson.databind.JsonNode;
import tools.jackson.databind.node.ObjectNode;

/** Reuses workers for short requests, because a new worker must load its plugins again. It is thread-safe. */
public final class WorkerPool {
    private static final int MAX_IDLE = 4;

    /** @param directories the number of plugin directories that the worker has */
    private record Pooled(AnsibleWorker worker, int directories) {}

    private final AnsibleBridge bridge;
    private final BlockingDeque<Pooled> idle = new LinkedBlockingDeque<>(MAX_IDLE);

    public WorkerPool(AnsibleBridge bridge) {
        this.bridge = bridge;
    }

    /** Never waits for a busy worker, so the responder may send requests of its own. */
    public JsonNode call(ObjectNode request, Duration timeout, AnsibleWorker.Responder responder)
            throws Failure, InterruptedException {
        Pooled pooled = take();
        try {
            return pooled.worker().call(request, timeout, responder);
        } finally {
            if (!pooled.worker().isOpen() || !idle.offerFirst(pooled)) {
                pooled.worker().close();
            }
        }
    }

    private Pooled take() throws Failure, InterruptedException {
        int directories = bridge.directoryCount();
        for (Pooled pooled = idle.pollFirst(); pooled != null; pooled = idle.pollFirst()) {
            if (pooled.directories() == directories && pooled.worker().isOpen()) {
                return pooled;
            }
            pooled.worker().close();
        }
        return new Pooled(bridge.openWorker(), directories);
    }
}
