all:
  hosts:
    no:
    10:
    1.5:
    w1:
      yes: 1
123:
  hosts:
    w2:
