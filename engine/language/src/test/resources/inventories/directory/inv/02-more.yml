web:
  hosts:
    w3:
    w1:
      from: more
      extra: 1
  vars:
    set_in: yaml
parent:
  children:
    web:
    db:
