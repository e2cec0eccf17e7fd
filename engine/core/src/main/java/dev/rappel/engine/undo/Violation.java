package dev.rappel.engine.undo;

import dev.rappel.engine.ledger.Subject;

/**
 * Why reverting a subject would leave the host broken.
 *
 * @param detail continues the text of the reason
 */
record Violation(Subject subject, Decision.Reason reason, String detail) {}
