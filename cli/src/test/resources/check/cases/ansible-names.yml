- hosts: app
  defaults: {}
  tasks:
    - debug: {msg: "{{hostvars['app1']['port']}} {{hostvars.app1}} {{ansible_facts['hostname']}}"}
    - debug: {msg: "{{ansible_hostname}} {{ansible_default_ipv4.address}} {{ansible_host}} {{omit}}"}
    - debug: {msg: x}
      when: hostvars[inventory_hostname].port == 80 && ansible_os_family == 'Debian'
    - debug: {msg: x}
      delegate_to: localhost
