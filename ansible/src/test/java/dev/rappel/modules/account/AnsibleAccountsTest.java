package dev.rappel.modules.account;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import dev.rappel.ansible.modules.account.AnsibleUserArguments;
import dev.rappel.ansible.modules.account.PasswordAging;
import dev.rappel.ansible.modules.account.UserDetails;
import dev.rappel.modules.Arguments;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;

class AnsibleAccountsTest {
    private static String edit(String yaml, String text) {
        return Arguments.of(AuthorizedKeyArguments.class, "{user: app, " + yaml + "}")
                .edit(text);
    }

    @Test
    void aKeyIsIdentifiedByItsBlob() {
        String file = "# note\nno-pty,command=\"echo ssh-rsa X, y\" ssh-rsa AAAA  me\nssh-rsa BBBB";
        assertThat(edit("key: 'command=\"echo ssh-rsa X, y\",no-pty ssh-rsa AAAA me'", file))
                .isEqualTo(file);
        assertThat(edit("key: ssh-rsa AAAA", file)).isEqualTo("# note\nssh-rsa BBBB\nssh-rsa AAAA \n");
        assertThat(edit("key: ssh-rsa AAAA other, state: absent", file)).isEqualTo("# note\nssh-rsa BBBB");
        assertThat(edit("key: ssh-rsa BBBB, exclusive: true", file)).isEqualTo("ssh-rsa BBBB");
    }

    @Test
    void refusesWhatIsNoKey() {
        assertThatThrownBy(() -> edit("key: AAAA", "")).hasMessageContaining("not an SSH public key");
        assertThatThrownBy(() -> edit("key: 'https://example.com/keys'", "")).hasMessageContaining("not a URL");
    }

    @Test
    void aNewUserWhoseNameAGroupHasGetsTheDefaultGroup() {
        AnsibleUserArguments args = Arguments.of(AnsibleUserArguments.class, "{name: app, groups: ['4']}");
        UserDetails details = new UserDetails(Map.of("default_group", "users", "home", "/home/app", "group:4", "adm"));
        assertThat(details.toNative(args).group()).isEmpty();
        assertThat(details.toNative(args).groups()).contains(List.of("adm"));
        assertThat(details.withOwnGroup().toNative(args).group()).contains("users");
    }

    @Test
    void agesOnlyTheFieldsThatDiffer() {
        PasswordAging aging =
                Arguments.of(PasswordAging.class, "{expires: -1, password_expire_min: 0, password_expire_max: 90}");
        assertThat(aging.changes(Optional.of("20000:0:99999:7:::")))
                .containsExactly(new AttributeChange("maxdays", "99999", "90"));
        assertThat(aging.changes(Optional.of("20000:0:90:7::20100:")))
                .containsExactly(new AttributeChange("expiredate", "20100", "-1"));
    }
}
