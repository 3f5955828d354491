. /opt/orrery/revoke-token.sh
check 'deployer has no token that never expires' no_legacy_tokens
metrics_unharmed
