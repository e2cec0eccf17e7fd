a_group:
  hosts: {h1: , h2: }
  vars: {v: a, w: a, ansible_group_priority: 10}
b_group:
  hosts: {h1: }
  vars: {v: b, w: b}
c_group:
  hosts: {h1: , h2: }
  vars: {v: c}
  children:
    deep:
      hosts: {h2: }
      vars: {v: deep, ansible_group_priority: -1}
