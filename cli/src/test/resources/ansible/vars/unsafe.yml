raw_file: !unsafe "{{ file }}"
