- hosts: host1
  become: true
  gather_facts: false
  tasks:
    - apt: {name: rt-cache=1-1}
    - apt: {name: rt-db=3-1}
    - service: {name: rt-db, state: restarted}
