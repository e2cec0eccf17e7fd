- block:
    - {fail: {msg: "item {{ item }}"}, when: item == number}
    - debug: {msg: "included body {{ item }}"}
  rescue:
    - debug: {msg: "included rescue: {{ ansible_failed_result.msg }}"}
  always:
    - debug: {msg: "included always {{ item }}"}
