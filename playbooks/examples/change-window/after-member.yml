# Enables a member's server in HAProxy, and removes its silences from Alertmanager.
#
# It uses no result of before-member.yml, which may have failed halfway, or run more than once after a kill. So it also
# cleans up after earlier runs. The server ends up ready, even if it was in maintenance before.

- name: Enable the server
  command:
    argv: "{{haproxy_cli}}"
    stdin: set server {{haproxy_server}} state ready
    deadline: 30s
    disrupts: none
    repeatable: true
    ok: [0, 1, 127] # remove the silences even if HAProxy is down or socat is missing
  delegate_to: "{{haproxy_host}}"
  register: enable

- name: Find the member's silences
  uri:
    url: "{{alertmanager_url}}/api/v2/silences?filter={{alert_label}}%3D%22{{alert_value}}%22"
  delegate_to: "{{alertmanager_host}}"
  become: false
  register: silences

- name: Remove the silence
  uri:
    url: "{{alertmanager_url}}/api/v2/silence/{{item.id}}"
    method: DELETE
    repeatable: true
    status_code: [200, 404]
  loop: "{{silences.json}}"
  when: item.createdBy == 'rappel-change-window' && item.status.state != 'expired'
  delegate_to: "{{alertmanager_host}}"
  become: false

- name: Retry enabling the server
  command:
    argv: "{{haproxy_cli}}"
    stdin: set server {{haproxy_server}} state ready
    deadline: 30s
    disrupts: none
    repeatable: true
  when: enable.rc != 0 || enable.stdout != ''
  delegate_to: "{{haproxy_host}}"
  register: retry
  until: retry.stdout == '' # any other answer is an error
  retries: 0

# `ready` only ends the maintenance. A server that was marked down gets no traffic until it has passed `rise` checks.
- name: Wait until the server is up
  command:
    argv:
      - sh
      - -c
      - >-
        echo show stat | {{#haproxy_cli}}'{{.}}' {{/haproxy_cli}}| awk -F, -v server="$0" '$1 "/" $2 == server {print $18}'
      - "{{haproxy_server}}"
    deadline: 30s
    read_only: true
  delegate_to: "{{haproxy_host}}"
  register: server
  until: server.stdout.matches('^(UP|no check)')
  retries: 60
  delay: 1s
