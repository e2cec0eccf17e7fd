a: !secret "hunter2
b: 1
