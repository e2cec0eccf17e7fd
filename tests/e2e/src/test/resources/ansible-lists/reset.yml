- hosts: all
  become: false
  tasks:
    - user: {name: "{{ ansible_user }}", groups: games, append: true}
      become: true
    - command: id -nG
      register: before
    - meta: reset_connection
    - command: id -nG
      register: after
    - assert:
        that:
          - "'games' not in before.stdout"
          - "'games' in after.stdout"
