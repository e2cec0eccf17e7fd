/**
 * Renews the certificates, keys and CAs of running members.
 *
 * <p>Nothing is signed here: the files come from a directory on the machine that runs rappel.
 */
@NullMarked
package dev.rappel.modules.etcd.job.certificates;

import org.jspecify.annotations.NullMarked;
