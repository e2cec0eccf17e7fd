/**
 * Decides what a resumed run does with each call, from the ledger of the earlier runs. Start with {@link
 * dev.rappel.engine.plan.resume.ResumeRules}.
 *
 * <p>The planner and the run apply the same rules, which is why they are below {@code plan}. Must not contact hosts.
 */
@NullMarked
package dev.rappel.engine.plan.resume;

import org.jspecify.annotations.NullMarked;
