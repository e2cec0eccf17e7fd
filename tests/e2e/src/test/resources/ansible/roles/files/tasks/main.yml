- name: Create a setgid directory
  file: {path: "{{ files_root }}/shared", state: directory, group: daemon, mode: "2775"}

- name: Set an owner without a group
  copy: {content: {a: [1, true]}, dest: "{{ files_root }}/shared/data.json", owner: bin, mode: "0640"}
  register: files_json

- name: Copy into a new directory
  copy: {src: app.conf, dest: "{{ files_root }}/etc/app/", directory_mode: "0750", force: false}

- name: Copy a directory
  copy: {src: tree, dest: "{{ files_root }}", group: bin}

- name: Render into an existing directory
  template: {src: motd.j2, dest: "{{ files_root }}/etc", mode: u=rwx, validate: grep -q line %s}

- name: Copy within the host
  copy: {src: "{{ files_root }}/etc/motd.j2", dest: "{{ files_root }}/motd", remote_src: true, mode: preserve}

- name: Link, which sets the owner of the target
  file: {src: motd, dest: "{{ files_root }}/current", state: link, owner: daemon}

- name: Set permissions recursively
  file: {path: "{{ files_root }}/tree", owner: daemon, mode: "u=rwX,g=rX,o=", recurse: true}

- name: Touch on every run
  file: {path: "{{ files_root }}/shared/stamp", state: touch}

- name: Replace a line
  lineinfile: {dest: "{{ files_root }}/etc/app/app.conf", regexp: ^port=, line: port=8080}
  register: files_line

- name: Replace text
  replace: {path: "{{ files_root }}/etc/app/app.conf", regexp: "^#(debug)", replace: '\1'}
  register: files_replace

- name: Create a file with a block
  blockinfile: {path: "{{ files_root }}/new/hosts", block: 10.0.0.1 db1, create: true}
  register: files_block

- name: Create a temporary directory
  tempfile: {state: directory, path: "{{ files_root }}"}
  register: files_temporary

- name: Remove it
  file: {path: "{{ files_temporary.path }}", state: absent}

- name: Inspect the link's target
  stat: {path: "{{ files_root }}/current", follow: true}
  register: files_target

- name: Inspect a missing path
  stat: {path: ~/missing}
  register: files_missing

- name: Read a file
  slurp: {path: "{{ files_root }}/etc/app/app.conf"}
  register: files_read

- name: Find text files
  find: {paths: "{{ files_root }}/tree", patterns: "*.txt", recurse: true}
  register: files_found

- name: Record the results
  copy:
    dest: "{{ files_root }}/results"
    content: |
      {{ files_json.checksum }} {{ files_json.owner }} {{ files_json.group }} {{ files_json.mode }} {{ files_json.size }}
      {{ files_line.msg }}; {{ files_replace.msg }}; {{ files_block.msg }}
      {{ files_target.stat.checksum }} {{ files_target.stat.pw_name }} {{ files_target.stat.mode }}
      {{ files_missing.stat | to_json }}
      {{ files_found.files | map(attribute='path') | sort | join(' ') }}
      {{ files_read.content | b64decode }}
