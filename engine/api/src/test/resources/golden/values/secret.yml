name: x
version: !secret hunter2
restart: !secret hunter2
ports: !secret hunter2
password: {a: !secret hunter2}
mode: !secret hunter2
