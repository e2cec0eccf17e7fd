package dev.rappel.modules.etcd.job.users;

import com.google.protobuf.ByteString;
import dev.rappel.engine.value.Doc;
import dev.rappel.modules.etcd.member.passwords.Grant;
import java.util.Optional;

/** A permission in the arguments of {@code etcd.auth}. */
public record DeclaredPermission(
        @Doc("What it allows.") Grant.Access access,

        @Doc("The prefix of its keys; an empty one for all keys.")
        Optional<String> prefix,

        @Doc("Its only key, or the first of a range.") Optional<String> key,

        @Doc("The first key after the range; a zero byte if there is none.")
        Optional<String> rangeEnd) {
    public DeclaredPermission {
        if (prefix.isPresent() == key.isPresent()
                || (prefix.isPresent() && rangeEnd.isPresent())
                || key.equals(Optional.of(""))) {
            throw new IllegalArgumentException(
                    "a permission needs either a `prefix`, or a `key` with an optional `range_end`");
        }
        if (rangeEnd.filter(end -> !end.equals("\0") && end.compareTo(key.orElseThrow()) <= 0)
                .isPresent()) {
            throw new IllegalArgumentException("`range_end` must come after `key`");
        }
    }

    Grant toGrant() {
        return prefix.map(text -> Grant.ofPrefix(access, text))
                .orElseGet(() -> new Grant(
                        access,
                        ByteString.copyFromUtf8(key.orElseThrow()),
                        ByteString.copyFromUtf8(rangeEnd.orElse(""))));
    }
}
