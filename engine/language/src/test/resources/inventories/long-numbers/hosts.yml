web:
  hosts:
    w1:
      account: 123456789012345678901234
      below: -9223372036854775809
      grouped: 1_000_000_000_000_000_000_000
      hex: 0xffffffffffffffffffff
      largest: 9223372036854775807
      member: 18446744073709551615
      members: [18446744073709551615, 1]
