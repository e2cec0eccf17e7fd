who: host_file_web1
