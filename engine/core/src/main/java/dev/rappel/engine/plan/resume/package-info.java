/**
 * Decides what a resumed run does with each call, from the ledger of the earlier runs. Start with {@link
 * dev.rappel.engine.plan.resume.ResumeRules}. {@link dev.rappel.engine.plan.resume.ResumeHazards} lists what earlier runs can make
 * hazardous.
 *
 * <p>The planner and the run apply the same rules, which is why they are below {@code plan}. Must not contact hosts.
 *
 * <p>Terms. <i>confirm</i>: on {@code resume}, to observe that a call's change is in place, and finish the call
 * without acts. <i>repeat</i>: on {@code resume}, to run a call again that already has an entry. <i>replay</i>: on
 * {@code resume}, to take a call's outcome from the ledger without running it. <i>superseded</i>: replaced by a later
 * change, so that {@code resume} does not repeat it.
 */
@NullMarked
package dev.rappel.engine.plan.resume;

import org.jspecify.annotations.NullMarked;
