package dev.rappel.engine.ssh.transport;

import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.UnaryOperator;

/** What one command has learned about sudo, on all of its hosts. Thread-safe. */
public final class SudoState {
    private final Map<String, PasswordTrial> trials = new ConcurrentHashMap<>();
    private final Set<List<String>> recorded = ConcurrentHashMap.newKeySet();
    private volatile UnaryOperator<String> masking = UnaryOperator.identity();

    public PasswordTrial trialOf(String password) {
        return trials.computeIfAbsent(password, _ -> new PasswordTrial());
    }

    /** Whether sudo was seen to record the input or output of this user's shells. */
    public boolean isRecorded(String host, String user) {
        return recorded.contains(List.of(host, user));
    }

    public void markRecorded(String host, String user) {
        recorded.add(List.of(host, user));
    }

    /** Sets how the text that goes to sudo's log is masked. */
    public void maskWith(UnaryOperator<String> mask) {
        masking = mask;
    }

    public String mask(String text) {
        return masking.apply(text);
    }
}
