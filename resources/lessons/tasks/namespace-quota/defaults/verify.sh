. /opt/orrery/sandbox.sh
check 'A new container requests 64Mi by default' from_file defaults.yaml by_default requests 64Mi defaultRequest
check 'Its default limit is 128Mi' by_default limits 128Mi default
guard 'The quota is in place' capped
