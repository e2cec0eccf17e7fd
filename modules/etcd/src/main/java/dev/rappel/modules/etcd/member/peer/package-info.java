/** The connections between members: their peer URLs, TLS handshakes and reachability. */
@NullMarked
package dev.rappel.modules.etcd.member.peer;

import org.jspecify.annotations.NullMarked;
