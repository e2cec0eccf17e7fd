- name: Build a local repository
  ansible.builtin.shell: |
    set -e
    export SOURCE_DATE_EPOCH=0
    mkdir -p /srv/differential/system /var/tmp/demo/repo
    cd /var/tmp/demo
    build() {
      mkdir -p "$1/DEBIAN" "$1/etc"
      printf 'Package: %s\nVersion: %s\nArchitecture: all\nMaintainer: nobody <nobody@example.com>\nDepends: %s\nDescription: demo\n' "$@" > "$1/DEBIAN/control"
      echo "/etc/$1.conf" > "$1/DEBIAN/conffiles"
      echo packaged > "$1/etc/$1.conf"
      dpkg-deb -b "$1" "repo/$1_$2.deb"
      { cat "$1/DEBIAN/control"; echo "Filename: ./$1_$2.deb"; echo "Size: $(stat -c %s "repo/$1_$2.deb")"
        echo "SHA256: $(sha256sum < "repo/$1_$2.deb" | cut -c 1-64)"; echo; } >> repo/Packages
    }
    build demo-lib 1.0 dash
    build demo-extra 1.0 dash
    build demo 1.0 demo-lib
    build demo 2.0 demo-lib
    build demo-file 1.0 demo-extra
    echo '#  de_DE ISO-8859-1' >> /etc/locale.gen
    echo mine > /etc/demo.conf
    printf '\231\001\377' > key
    touch done
  args:
    creates: /var/tmp/demo/done
  register: system_first_run

- name: Add it
  ansible.builtin.apt_repository:
    repo: deb  [trusted=yes] file:/var/tmp/demo/repo ./
  register: system_repository

- name: Install what Ansible needs for deb822 sources
  ansible.builtin.package:
    name: [python3-debian]
    cache_valid_time: 3600

- name: Install an old version over an existing configuration file
  ansible.builtin.apt:
    name: [demo=1.*]
    default_release: ""
    allow_downgrade: true
    policy_rc_d: 101
  register: system_installed
  when: system_first_run is changed

- name: Mark its dependency as manual
  ansible.builtin.apt:
    name: [demo-lib>=0.9]
  register: system_marked

- name: Upgrade it
  ansible.builtin.apt:
    name: [demo, demo-file]
    state: latest
    only_upgrade: true

- name: Install a package file
  ansible.builtin.apt:
    deb: /var/tmp/demo/repo/demo-file_1.0.deb
  when: system_first_run is changed

- name: Purge it by a pattern
  ansible.builtin.apt:
    name: [demo-f*]
    state: absent
    purge: true

- name: Hold a package
  ansible.builtin.dpkg_selections:
    name: demo-lib
    selection: hold
  register: system_held

- name: Add a disabled source with a binary key
  ansible.builtin.deb822_repository:
    name: Demo_Source 2
    uris: ["https://apt.example.com/debian"]
    suites: [stable]
    components: [main, contrib]
    enabled: false
    signed_by: file:///var/tmp/demo/key
  register: system_deb822

- name: Create a group
  ansible.builtin.group:
    name: demo
    gid: 2100
  register: system_group

- name: Create a user whose name a group has
  ansible.builtin.user:
    name: demo
    uid: 2100
    groups: ["2100", adm]
    home: /var/tmp/demo/homes/demo
    password: $6$salt$hash
    password_lock: true
    password_expire_max: 90
    expires: 4102444800
  register: system_user

- name: Change that user
  ansible.builtin.user:
    name: demo
    shell: /bin/bash
    comment: Demo
  register: system_user_changed

- name: Authorize keys
  ansible.posix.authorized_key:
    user: demo
    key: |
      ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA== one@example.com
      command="echo a, b",no-pty ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIB==
  when: system_first_run is changed

- name: Restrict one of them
  ansible.posix.authorized_key:
    user: demo
    key: ssh-ed25519 AAAAC3NzaC1lZDI1NTE5AAAAIA== one@example.com
    key_options: from="10.0.0.1"

- name: Select an alternative
  community.general.alternatives:
    name: demo
    link: /usr/local/bin/demo
    path: /usr/bin/true
    subcommands:
      - {name: demo-not, link: /usr/local/bin/demo-not, path: /usr/bin/false}

- name: Generate a locale
  community.general.locale_gen:
    name: [de_DE]
  register: system_locale

- name: Write a kernel parameter
  ansible.posix.sysctl:
    name: net.ipv4.tcp_keepalive_time
    value: "600"
    sysctl_file: /etc/sysctl.d/70-demo.conf
    reload: false

- name: Record the state
  ansible.builtin.shell: |
    exec > /srv/differential/system/state 2>&1
    dpkg-query -W -f '${Package} ${Version} ${Status}\n' 'demo*'
    apt-mark showmanual 'demo*'
    getent passwd demo
    getent shadow demo | cut -d : -f 2,4-
    id demo
    update-alternatives --display demo
    locale -a
    grep -v '^#' /etc/locale.gen
    ls /usr/sbin/policy-rc.d*
    find /var/tmp/demo/homes /etc/apt/sources.list.d /etc/apt/keyrings/demo* /etc/sysctl.d/70-demo.conf -printf '%p %m %u:%g\n' | sort
    od -c /etc/apt/keyrings/demo*
    tail /etc/demo.conf /etc/apt/sources.list.d/* /etc/sysctl.d/70-demo.conf ~demo/.ssh/authorized_keys
  changed_when: false

- name: Record the results
  ansible.builtin.copy:
    dest: /srv/differential/system/results
    mode: "0644"
    content: |
      {{ system_repository.sources_added | list }} {{ system_repository.state }}
      {{ system_installed.changed }} {{ system_installed.cache_updated }} {{ system_marked.changed }} {{ system_marked.stdout is defined }}
      {% for result in [system_held, system_deb822, system_group, system_user, system_user_changed, system_locale] %}
      {{ result | dict2items | rejectattr('key', 'in', ['warnings', 'stderr', 'stderr_lines']) | items2dict | to_json(sort_keys=true) }}
      {% endfor %}
  when: system_first_run is changed
