- hosts: all
  become: true
  vars:
    base: /srv/through
    colour: red
  roles: [own]
  tasks:
    - community.general.timezone: {name: Europe/Berlin}
    - cron: {name: report, minute: "5", job: /bin/true}
    - community.crypto.openssl_privatekey: {path: "{{ base }}/key.pem", type: ECC, curve: secp256r1}
    - community.crypto.x509_certificate:
        path: "{{ base }}/cert.pem"
        privatekey_path: "{{ base }}/key.pem"
        provider: selfsigned
    - git: {repo: /srv/origin, dest: "{{ base }}/clone", version: main}
    - community.general.archive: path={{ base }}/own.conf dest={{ base }}/own.conf.gz
    - group: {name: through, gid_min: 4200, gid_max: 4300}
    - acme.tools.stamp: {path: "{{ base }}/stamp"}
