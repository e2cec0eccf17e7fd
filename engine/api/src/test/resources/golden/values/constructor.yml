name: x
ports: [1, 2, 3, 4]
