args:
  port: 65536
refused: "`port` must be a number from 1 to 65535"
