who: web_file_a
order: a
