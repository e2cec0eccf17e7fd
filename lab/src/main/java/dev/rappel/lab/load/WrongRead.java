package dev.rappel.lab.load;

import java.time.Instant;
import java.util.Optional;

/**
 * A linearizable read that missed a previously acknowledged write: the key was absent or its value
 * was stale.
 *
 * @param atLeast the sequence number acknowledged when the read began
 * @param found the start of the returned value; empty if the key did not exist
 * @param member the ID of the responding member, in hexadecimal
 * @param at the time of the response
 */
public record WrongRead(String key, long atLeast, Optional<String> found, String member, Instant at) {}
