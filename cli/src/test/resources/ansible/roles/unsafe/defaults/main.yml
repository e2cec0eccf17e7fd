raw_default: !unsafe "{{ default }}"
