all:
  host:
    w1:
  db:
    hosts:
      d1:
  hosts:
    w2:
