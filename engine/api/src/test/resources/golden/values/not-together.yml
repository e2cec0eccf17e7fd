name: x
src: a
content: b
