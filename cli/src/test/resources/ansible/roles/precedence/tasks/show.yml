- vars: {p12: block, p13: block}
  block:
    - debug: {msg: "{{ item }} {{ lookup('vars', item) }}"}
      vars: {p13: task, p14: task}
      with_sequence: start=0 end=18 format=p%02d
