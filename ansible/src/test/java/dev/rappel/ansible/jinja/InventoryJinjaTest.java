package dev.rappel.ansible.jinja;

import static org.assertj.core.api.Assertions.assertThat;

import dev.rappel.engine.inventory.Host;
import dev.rappel.engine.inventory.Inventory;
import dev.rappel.engine.inventory.JinjaRenderer;
import dev.rappel.engine.inventory.read.InventoryReader;
import dev.rappel.engine.text.DiagnosticCollector;
import dev.rappel.engine.text.SourceText;
import dev.rappel.engine.value.Value;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Expected texts are those that ansible-core 2.19 gives. */
final class InventoryJinjaTest {
    private static final String HOSTS = """
            bastion:
              hosts:
                gate: {ansible_host: 1.2.3.4, ansible_user: ops, ansible_port: "{{ jump_port }}", jump_port: 2222}
            etcd:
              hosts:
                e1:
                  ip: 10.0.0.1
                  env: prod
                  nested: "{{ env }}-{{ ip }}"
                  list: [a, b]
                  n: 5
                  pw: !secret hunter2
                  locked: !vault |
                    $ANSIBLE_VAULT;1.1;AES256
                    6231
                  round: "{{ trip }}"
                  trip: "{{ round }}"
                  a0: x
            """
            + IntStream.rangeClosed(1, 30)
                    .mapToObj(i -> "      a%d: '{{ a%d }}{{ a%d }}'%n".formatted(i, i - 1, i - 1))
                    .collect(Collectors.joining());

    private final Inventory inventory =
            InventoryReader.read(new SourceText("/srv/inv/hosts.yml", HOSTS), new DiagnosticCollector());

    private Value render(String text) {
        Host host = inventory.host("e1").orElseThrow();
        return new JinjaRenderer(
                        inventory,
                        host,
                        inventory.vars(host),
                        name -> Optional.ofNullable(Map.of("HOME", "/home/eva").get(name)))
                .apply(new Value.Text(text));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {{ ip }}                                                      | 10.0.0.1
        {{inventory_hostname}}.{{ env }}.lan                          | e1.prod.lan
        {{ inventory_dir }}/keys/{{ nested }}                         | /srv/inv/keys/prod-10.0.0.1
        `{{ user | default('ubuntu') }}`                              | ubuntu
        `{{ user | d(env) }}`                                         | prod
        `{{ '' | default('x', true) }}`                               | x
        -J {{ hostvars['gate'].ansible_user }}@{{ hostvars[groups['bastion'][0]]['ansible_host'] }}:{{ hostvars["gate"]["ansible_port"] }} | -J ops@1.2.3.4:2222
        `{{ groups.bastion | first }}`                                | gate
        `{{ list[1] }}{{ list | last | upper }}`                      | bB
        {{ lookup('env', 'HOME') }}/.ssh/id                           | /home/eva/.ssh/id
        {{ 'a' ~ n + '-b' }}                                          | a5-b
        {{ 'p' if env == 'prod' and user is not defined else jump }}  | p
        {{ '-J ' ~ jump if jump is defined else 'direct' }}           | direct
        {% if 'bastion' in groups %}-J gate{% endif %}                | -J gate
        {% if jump is defined %}{{ jump }}{% elif n != 5 %}no{% else %}yes{% endif %} | yes
        `{{ ip | regex_replace('1', '2') }}` | 20.0.0.2
        {% for a in list %}{{ a }}{% endfor %} | ab
        {% if jump %}a{% elif jump == 'x' %}b{% elif n == '5' %}{{ n }}{% endif %} | 5
        `{{ (jump ~ 'x') | default('y') }}{{ true }}` | ytrue
        x {%- if not jump is defined -%} y {%- endif %}               | xy
        """)
    void expressions_have_the_values_that_ansible_gives_them(String template, String expected) {
        assertThat(render(template)).isEqualTo(new Value.Text(expected));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
        {{ missing }}
        x{{ locked }}
        `{{ round | default('x') }}`
        {{ round }}
        {{ ip.x.y }}
        {{ lookup('pipe', 'reboot') }}
        {{ n + '1' }}
        {{ 1 + n ~ 2 }}
        {{ ip
        {{ }}
        {{ ) }}
        {{ hostvars }}
        {% endif %}
        {% if ip %}x
        """)
    void unsupported_templates_are_left_unchanged(String template) {
        assertThat(render(template)).isEqualTo(new Value.Text(template));
    }

    /** Each variable doubles the one before it, and a stack is used up by brackets. */
    @Test
    void unbounded_templates_are_left_unchanged() {
        assertThat(render("{{ a3 }}")).isEqualTo(new Value.Text("xxxxxxxx"));
        Stream.of("{{ a30 }}", "{{ " + "(".repeat(50_000) + " }}", "{% if ip %}".repeat(50_000))
                .forEach(template -> assertThat(render(template)).isEqualTo(new Value.Text(template)));
    }

    @Test
    void a_value_keeps_its_kind_and_a_secret_stays_one() {
        assertThat(render("{{ n }}")).isEqualTo(new Value.Int(5));
        assertThat(render("{{ user | default(omit) }}")).isEqualTo(new Value.Nothing());
        assertThat(render("{{ pw }}")).isEqualTo(new Value.Secret(new Value.Text("hunter2")));
        assertThat(render("{{ 'a' ~ pw }}-")).isEqualTo(new Value.Secret(new Value.Text("ahunter2-")));
        assertThat(render("{{ locked }}"))
                .isEqualTo(inventory
                        .vars(inventory.host("e1").orElseThrow())
                        .value("locked")
                        .orElseThrow());
    }

    @ParameterizedTest
    @CsvSource(delimiter = ';', quoteCharacter = '`', textBlock = """
        {{ '20' | int + '2' | int }}     ; 22
        {{ n + 1 + n | int }}            ; 11
        {{ (n ~ 0) | int + 1 }}          ; 51
        {{ ' 022 ' | int }}              ; 22
        {{ '-3.9' | int }}               ; -3
        {{ env | int }}                  ; 0
        {{ true | int }}                 ; 1
        {{ 1 if '0' | int else 2 }}      ; 2
        {{ 1 if n + 1 == 6 else 2 }}     ; 1
        """)
    void integers_are_converted_and_added(String template, long expected) {
        assertThat(render(template)).isEqualTo(new Value.Int(expected));
    }

    @Test
    void a_sum_with_a_secret_is_secret() {
        assertThat(render("{{ pw | int + 1 }}")).isEqualTo(new Value.Secret(new Value.Int(1)));
    }
}
