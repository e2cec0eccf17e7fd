args: {url: "http://h/", status_code: [99]}
refused: "`status_code` must list one or more statuses from 200 to 599"
