file: b
file_b: 1
