# Silences a member's alerts in Alertmanager, and drains its server in HAProxy. hosts.yml has the variables.

# after-member.yml puts these into a URL to find the silence.
- name: Check the alert label
  assert:
    that: alert_label.matches('^\\w+$') && alert_value.matches('^[\\w.:-]+$')
    fail_msg: use only letters, digits and underscores in alert_label; alert_value may also have . - and colons

- name: Compute the end of the silence
  timestamp: {offset: "{{silence_duration}}"}
  register: silence_end

- name: Silence the member's alerts
  uri:
    url: "{{alertmanager_url}}/api/v2/silences"
    method: POST
    repeatable: true # after-member.yml removes a second silence too
    body_format: json
    body:
      matchers: [{name: "{{alert_label}}", value: "{{alert_value}}", isRegex: false}]
      startsAt: "2000-01-01T00:00:00Z" # a start in the past means now, by Alertmanager's clock
      endsAt: "{{silence_end.rfc3339}}"
      createdBy: rappel-change-window # after-member.yml removes only the silences of this author
      comment: Rappel is changing {{inventory_hostname}}
  delegate_to: "{{alertmanager_host}}"
  become: false

# New connections go to the other members. Open ones stay until this member stops.
- name: Drain the server
  command:
    argv: "{{haproxy_cli}}"
    stdin: set server {{haproxy_server}} state drain
    deadline: 30s
    disrupts: none
    repeatable: true
  delegate_to: "{{haproxy_host}}"
  register: drain
  until: drain.stdout == '' # any other answer is an error
  retries: 0
