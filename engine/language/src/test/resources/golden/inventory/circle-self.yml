web:
  children:
    web:
  hosts:
    w1:
db:
  children:
    all:
