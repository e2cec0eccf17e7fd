args:
  path: /srv
  checksum_algorithm: crc32
refused: "`crc32` is not one of sha256, md5, sha1, sha224, sha384, sha512"
