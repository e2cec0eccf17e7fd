# Writes and checks a configuration file in ~/rappel-demo, to try a plan, a rollback and an undo. It needs neither root
# nor SSH, and changes nothing else.
#
#   rappel plan first-try -i inventories/local.yml
#   rappel run first-try -i inventories/local.yml -e port=none     the check fails, and the run rolls back
#   rappel run first-try -i inventories/local.yml
#   rappel undo

- name: First try
  hosts: demo
  defaults:
    port: "8080"
  tasks:
    - name: Find the home directory
      shell: {cmd: 'printf %s "$HOME"', read_only: true}
      register: home

    - name: Create the directory
      file: {path: "{{home.stdout}}/rappel-demo", state: directory}

    - name: Write the configuration
      copy: {dest: "{{home.stdout}}/rappel-demo/app.conf", content: "port={{port}}\n"}

    - name: Read it back
      command: {argv: [cat, "{{home.stdout}}/rappel-demo/app.conf"], read_only: true}
      register: written

    - name: Check the configuration
      assert:
        that: written.stdout.matches('^port=[0-9]+$')
        fail_msg: the port is not a number
