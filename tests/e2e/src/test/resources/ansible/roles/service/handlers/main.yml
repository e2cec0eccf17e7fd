- name: Restart the worker
  ansible.builtin.service:
    name: differential@one
    state: restarted
    sleep: 1
