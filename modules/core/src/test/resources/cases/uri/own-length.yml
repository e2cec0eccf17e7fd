args: {url: "http://h/", headers: {Content-Length: "3"}}
refused: "the header `Content-Length` is managed by Rappel: remove it"
