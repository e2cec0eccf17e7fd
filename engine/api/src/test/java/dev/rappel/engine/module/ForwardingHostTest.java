package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ForwardingHostTest {
    /** A method that is not forwarded would silently fall back to its default, such as a round trip for each script. */
    @Test
    void every_method_is_forwarded() {
        assertThat(ForwardingHost.class.getMethods())
                .filteredOn(method -> method.getDeclaringClass().equals(HostAccess.class))
                .isEmpty();
    }
}
