. /opt/orrery/overlay.sh
check 'The overlay includes the base' includes_base
check 'It builds web in staging' in_staging
guard 'The base is unchanged' base_is_intact
