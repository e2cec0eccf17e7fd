name: x
ports: [99999999999, 1.5, x]
