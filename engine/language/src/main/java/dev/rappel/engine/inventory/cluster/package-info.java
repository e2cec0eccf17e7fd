/** Divides an inventory into the clusters of a fleet. Must not depend on how a fleet is rolled out. */
@NullMarked
package dev.rappel.engine.inventory.cluster;

import org.jspecify.annotations.NullMarked;
