a: !!int "5"
b: !!binary aGk=
c: !!set {x, y}
d: !!float 1
