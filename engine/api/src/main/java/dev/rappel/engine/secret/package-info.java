/**
 * Keeps secrets out of output, plans and journals.
 *
 * <p>{@link dev.rappel.engine.secret.KnownSecrets} collects the secrets of a command and masks them in any text.
 * Digests of values that may be secret are keyed with a {@link dev.rappel.engine.secret.DigestKey}.
 *
 * <p>Depends only on {@code platform} and {@code text}.
 *
 * <p>Terms. <i>seal</i>: a mask with a keyed digest, stored in place of a secret.
 */
@NullMarked
package dev.rappel.engine.secret;

import org.jspecify.annotations.NullMarked;
