/** Decrypts files and values that ansible-vault has encrypted. */
@NullMarked
package dev.rappel.ansible.vault;

import org.jspecify.annotations.NullMarked;
