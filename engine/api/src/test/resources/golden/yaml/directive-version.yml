%YAML 2.0
--- a
