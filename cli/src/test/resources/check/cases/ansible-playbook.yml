- hosts: app
  pre_tasks:
    - file: path=/srv state=directory
  tasks:
    - command: id
      changed_when: false
      when: rack is defined and ansible_os_family == 'Debian'
    - copy: {content: "{{ rack | default('a') }}", dest: /srv/rack, backup: true}
