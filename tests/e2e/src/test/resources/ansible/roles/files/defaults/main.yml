files_root: /srv/differential/files
