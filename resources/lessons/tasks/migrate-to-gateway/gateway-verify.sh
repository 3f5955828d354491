. /opt/orrery/migration.sh
check 'The Gateway shop listens on port 80' programmed
guard 'The Ingresses are as they were' ingresses_are_kept
guard 'No customer has lost a request' nothing_lost
