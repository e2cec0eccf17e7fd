args: {url: "https://h/", client_key: a.key}
refused: "`client_key` needs `client_cert`"
