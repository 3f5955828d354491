. /opt/orrery/overlay.sh
check 'It builds 2 replicas' has_replicas
check 'It builds the image nginx:1.27' has_image
guard 'The base is unchanged' base_is_intact
