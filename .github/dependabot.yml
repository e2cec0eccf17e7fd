version: 2
updates:
  - package-ecosystem: maven
    directory: /
    schedule:
      interval: weekly
    groups:
      # The members of each of these two groups must be compatible with each other.
      ssh:
        patterns: ["com.hierynomus:*", "org.bouncycastle:*"]
      grpc:
        patterns: ["io.grpc:*", "io.netty:*", "io.etcd:*", "com.google.protobuf:*"]
      others:
        patterns: ["*"]
        update-types: [minor, patch]
  - package-ecosystem: github-actions
    directories: [/, /.github/actions/setup]
    schedule:
      interval: monthly
    groups:
      actions:
        patterns: ["*"]
