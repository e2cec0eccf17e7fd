args: {reboot_timeout: 0}
refused: "`reboot_timeout` must be 1 to 86400 seconds"
