- name: noted
  note: {path: "{{ base }}/handler", text: notified}
