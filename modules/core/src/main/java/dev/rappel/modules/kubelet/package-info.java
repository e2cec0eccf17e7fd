/**
 * What the kubelet makes of a directory of static pod manifests. Performs no I/O, and knows nothing of the services that
 * run in the pods. The kubelet itself is the oracle of its tests.
 */
@NullMarked
package dev.rappel.modules.kubelet;

import org.jspecify.annotations.NullMarked;
