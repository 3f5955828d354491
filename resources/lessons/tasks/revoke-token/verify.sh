. /opt/orrery/revoke-token.sh
check 'The leaked token gets 401' revoked deployer-token 'the leaked token'
metrics_unharmed
