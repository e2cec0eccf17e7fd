---
all:
  hosts:
    mail.example.com:
    lone:
      ansible_host: 192.0.2.9
  vars:
    domain: example.com
    ntp:
      servers: [ntp1, ntp2]
      drift: 0.5
  children:
    web:
      hosts:
        web1:
          http_port: 80
        web2:
          http_port: 303
          tags: [a, b]
      vars:
        proxy: true
    db:
      hosts:
        db[01:03]:
          engine: pg
        web2:
      children:
        replicas:
          hosts:
            db[04:05]:
              engine: pg
          vars:
            readonly: yes
    empty:
    empty_too: {}
    single:
      hosts: only1
