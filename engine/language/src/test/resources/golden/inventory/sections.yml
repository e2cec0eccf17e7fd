web:
  hosts:
    - w1
    - w2
  vars: 5
  children: [x]
db: text
app:
  hosts:
    a1: 10.0.0.1
    a2: [1]
