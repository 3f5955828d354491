. /opt/orrery/registry.sh
check 'Secret registry-login in billing has the login for localhost:5001' has_login
guard 'The registry still demands a password' is_private
