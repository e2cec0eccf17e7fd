/**
 * What a run has recorded and learned so far. Must not change a host or schedule work.
 *
 * <p>Arguments, loop items and task addresses are journalled as keyed digests. A secret inside other text is replaced
 * by a {@code Seal}, a mask with such a digest ({@code KnownSecrets.sealing}), and restored when a later run knows that
 * secret again. Evaluation reports secrets to a {@code SecretSink}: marked ones are never written, and inferred ones
 * ({@code SecretNames}, {@code no_log}) go to the document's {@code SecretsFile}. Diffs also seal the values of keys
 * with secret names ({@code SecretAssignments}), and an act with {@code HiddenContent} is saved with a digest instead
 * of that content, which a journal has only encrypted. Code that decides on stored text unseals it first. {@code SecretRoutesTest} has a planted value for
 * each route.
 */
@NullMarked
package dev.rappel.engine.run.state;

import org.jspecify.annotations.NullMarked;
