name: [a]
version: latest
ports: many
env: x
enabled: maybe
probe: http://x/
