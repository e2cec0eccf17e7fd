package dev.rappel.engine.module;

import dev.rappel.engine.text.Failure;
import java.util.Set;

/**
 * What is known of a command that was blocked or has failed; see {@link ServiceGuard#diagnose}.
 *
 * @param modules the names of the modules that its playbooks use
 * @param reason why its run has failed; unknown for a blocked plan
 */
public record Symptoms(Set<String> modules, Failure.Reason reason) {}
