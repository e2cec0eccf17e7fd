/**
 * End-to-end tests of the built {@code bin/rappel}. This module has no other main code, and is not shipped.
 *
 * <p>A class that needs three standard hosts takes them from {@code SharedLab}. One that needs only hosts with sshd
 * gets them from {@code SshdContainers}, which uses Testcontainers on the lab's image.
 */
@NullMarked
package dev.rappel.e2e;

import org.jspecify.annotations.NullMarked;
