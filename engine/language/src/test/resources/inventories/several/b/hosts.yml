web:
  hosts:
    w1: {x: second}
    w3:
  vars: {g: second, only_b: 1}
