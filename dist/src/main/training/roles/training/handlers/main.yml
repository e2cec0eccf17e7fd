- name: Report
  debug: {msg: changed}
