args: {name: ["https://example.org/epel-release.rpm"]}
refused: "`https://example.org/epel-release.rpm` is not a valid package name: install a file or a group of packages with `command` and `unless`"
