package dev.rappel.engine.module;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class MachineIdentityTest {
    private static MachineIdentity machine(String id, String addresses) {
        return new MachineIdentity(id, addresses.isEmpty() ? Set.of() : Set.of(addresses.split(" ", -1)));
    }

    @ParameterizedTest(name = "{0}")
    @CsvSource(textBlock = """
            unchanged,            a,  x,     a,  x,     true,  true
            floating address,     a,  x,     a,  x vip, true,  true
            moved or cloned,      a,  x,     a,  y,     false, true
            clones behind a NAT,  a,  nat x, a,  nat y, false, true
            reinstalled,          a,  x,     b,  x,     false, true
            others behind a NAT,  a,  nat x, b,  nat y, false, false
            no IDs,               '', x,     '', x,     true,  true
            others without IDs,   '', x,     '', y,     false, false
            others offline,       a,  '',    b,  '',    false, false
            addresses unknown,    a,  '',    a,  x,     false, true
            """)
    void machines_are_compared_by_id_and_addresses(
            String situation, String id, String addresses, String otherId, String others, boolean same, boolean mayBe) {
        MachineIdentity one = machine(id, addresses);
        MachineIdentity other = machine(otherId, others);

        assertThat(one.isSameAs(other))
                .as(situation)
                .isEqualTo(other.digested().isSameAs(one.digested()))
                .isEqualTo(same);
        assertThat(one.mayBe(other))
                .as(situation)
                .isEqualTo(other.digested().mayBe(one.digested()))
                .isEqualTo(mayBe);
    }
}
