transfer_dir: /srv/differential/transfer
transfer_url: http://127.0.0.1:8097
