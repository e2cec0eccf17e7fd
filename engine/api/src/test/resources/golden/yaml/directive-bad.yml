%YAML x
--- a
