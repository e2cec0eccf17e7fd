args: {url: "http://h/drain", method: POST}
done: {status: 200}
none: nothing to do
