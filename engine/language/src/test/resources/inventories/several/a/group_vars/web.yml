file: a
file_a: 1
