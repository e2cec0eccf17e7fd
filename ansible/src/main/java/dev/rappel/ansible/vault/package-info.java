/**
 * Decrypts files and values that ansible-vault has encrypted.
 *
 * <p>Code that reads the user's files runs inside {@code Vault.whileUnlocked}.
 */
@NullMarked
package dev.rappel.ansible.vault;

import org.jspecify.annotations.NullMarked;
