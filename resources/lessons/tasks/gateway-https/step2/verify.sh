. /opt/orrery/wiki.sh
check 'The route redirect sends the listener http to HTTPS, with 301' redirect_is_right
guard 'The wiki answers over HTTPS' serves_https
