. /opt/orrery/pods-to-secrets.sh
gone() { not field "${1,,}/$2" .metadata.name -n apps || found "The namespace \`apps\` still has $1 \`$2\`. Delete it, with \`-n apps\`"; }
apps_is_clean() { field namespace/apps .metadata.name && gone Deployment billing && gone Secret bank; }
check 'The Deployment and the Secret have left apps' apps_is_clean
check 'billing runs in its own namespace with the new key' has_new_key
guard 'dana cannot start pods in billing' kept_out
guard 'dana can run pods in apps' works
