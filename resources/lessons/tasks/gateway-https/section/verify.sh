. /opt/orrery/wiki.sh
check 'HTTP redirects to HTTPS with 301' redirects
guard 'The wiki answers over HTTPS' serves_https
