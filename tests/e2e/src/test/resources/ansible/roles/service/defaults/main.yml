service_directory: /srv/differential/service
