web,db:
  hosts:
    w1:
"!x":
  hosts:
    w2:
