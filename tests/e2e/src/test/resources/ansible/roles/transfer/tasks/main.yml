- name: Create the directories
  file: {path: "{{ transfer_dir }}/{{ item }}", state: directory}
  loop: [www, downloads, owned, stripped, url]

- name: Install the server
  copy: {src: server.py, dest: "{{ transfer_dir }}/server.py", mode: "0644"}

- name: Build a release and a stale file
  shell: |
    set -e
    mkdir -p app/bin ../owned/app
    echo run > app/bin/run
    echo conf > app/conf
    ln -s bin/run app/link
    chmod 755 app/bin/run
    chmod 700 ../owned/app
    tar --sort=name --mtime=2020-01-01 --owner=1234 --group=1234 -cf - app | gzip -n > app.tgz
    sha256sum app.tgz > SHA256SUMS
    echo old > ../stale
    touch -d 2020-01-01 ../stale
  args: {chdir: "{{ transfer_dir }}/www", creates: SHA256SUMS}

- name: Start the server
  shell: setsid -f python3 ../server.py < /dev/null > /dev/null 2>&1
  args: {chdir: "{{ transfer_dir }}/www"}
  changed_when: false

- wait_for: {port: 8097, timeout: 30}
  register: port

- wait_for: {path: "{{ transfer_dir }}/www/SHA256SUMS", search_regex: '^\w+ +(?P<name>\w+)\.(tgz)$'}
  register: sums

- wait_for: {path: "{{ transfer_dir }}/never", timeout: 1, msg: not there}
  register: never
  ignore_errors: true

- name: Download with a published checksum
  get_url:
    url: "{{ transfer_url }}/app.tgz"
    dest: "{{ transfer_dir }}/app.tgz"
    checksum: "sha256:{{ transfer_url }}/SHA256SUMS"
    owner: daemon
    mode: u+x
  register: release

- name: Download into a directory
  get_url: {url: "{{ transfer_url }}/latest", dest: "{{ transfer_dir }}/downloads"}
  register: latest

- name: Replace a stale file
  get_url: {url: "{{ transfer_url }}/app/conf", dest: "{{ transfer_dir }}/stale"}
  register: stale

- name: Extract over an existing directory
  unarchive:
    src: "{{ transfer_dir }}/app.tgz"
    dest: "{{ transfer_dir }}/owned"
    remote_src: true
    owner: daemon
    group: daemon
    list_files: true
  register: owned

- name: Extract without the top directory
  unarchive:
    src: "{{ transfer_dir }}/app.tgz"
    dest: "{{ transfer_dir }}/stripped/"
    remote_src: true
    mode: "0750"
    extra_opts: [--strip-components=1]
    exclude: [app/conf]
    list_files: true
  register: stripped

- name: Extract a URL
  unarchive:
    src: "{{ transfer_url }}/app.tgz"
    dest: "{{ transfer_dir }}/url"
    remote_src: true
    include: [app/bin/run]
    creates: "{{ transfer_dir }}/url/app"
  register: from_url

- name: Copy an extracted file
  copy: {src: "{{ transfer_dir }}/owned/app/bin/run", dest: "{{ transfer_dir }}/run", remote_src: true, mode: "0755"}

- uri: {url: "{{ transfer_url }}/private", user: a, password: hunter2}
  register: private

- uri: {url: "{{ transfer_url }}/private"}
  register: denied
  failed_when: denied.status != 401

- uri: {url: "{{ transfer_url }}/latest", follow_redirects: none, status_code: 302}
  register: moved

- uri:
    url: "{{ transfer_url }}/echo"
    method: POST
    body: {a: [1, 2.0, "é", null], b: true}
    body_format: "{{ item }}"
    status_code: [201]
    return_content: true
  loop: [json, form-urlencoded]
  register: posted

- getent: {database: passwd, key: daemon}

- package_facts:

- name: Record the results and facts
  copy:
    dest: "{{ transfer_dir }}/results"
    mode: "0644"
    content: |
      {{ port.port }} {{ port.state }} {{ sums.match_groups | list }} {{ sums.match_groupdict }}
      {{ never.failed }} {{ never.msg }}
      {{ release.mode }} {{ release.owner }} {{ release.group }} {{ release.size }}
      {{ latest.dest }} {{ latest.status_code }} {{ latest.checksum_src }} {{ latest.md5sum }} {{ stale.dest }}
      {{ owned.files }} {{ stripped.files }}
      {{ private.json }} {{ private.msg }} {{ private.cookies }} {{ private.redirected }} {{ private.content is defined }}
      {{ denied.status }} {{ moved.location }} {{ posted.changed }} {{ posted.results | map(attribute='content') | list }}
      {{ getent_passwd.daemon }} {{ ansible_facts.packages.tar[0].version }}
      {{ ansible_distribution }} {{ ansible_distribution_version }} {{ ansible_distribution_release }} {{ ansible_os_family }}
      {{ ansible_pkg_mgr }} {{ ansible_service_mgr }} {{ ansible_architecture }} {{ ansible_processor_vcpus }}
      {{ ansible_memtotal_mb }} {{ ansible_user_id }} {{ ansible_env.HOME }} {{ ansible_virtualization_type }}
      {{ ansible_default_ipv4.netmask | default('none') }} {{ ansible_lo.ipv4 | dictsort }} {{ ansible_selinux }}
