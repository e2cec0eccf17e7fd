- hosts: app
  strategy:
    guard:
      - block: [{assert: {that: "true"}}]
        rescue: [{debug: {msg: ignored}}]
  tasks:
    - debug: {msg: "{{ansible_failed_task.name}}"}
    - block:
        - command: "false"
          notify: Restart
      rescue:
        - debug: {msg: "{{ansible_failed_task.name}} {{ansible_failed_task.action}} {{ansible_failed_result.msg}}"}
          when: ansible_failed_result.rc == 1
        - debug: {msg: "{{ansible_failed_task.nmae}}"}
    - command: "false"
      rescue: [{debug: {msg: failed}}]
    - name: Clean up
      always: [{debug: {msg: done}}]
  handlers:
    - block: [{name: Restart, command: "true"}]
      always: [{debug: {msg: done}}]
