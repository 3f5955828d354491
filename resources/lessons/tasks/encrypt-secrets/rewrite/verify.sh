. /opt/orrery/encryption.sh
moved() { encrypts_with key2 && is_up && all_encrypted key2; }
check 'Every Secret in etcd is encrypted with key2' moved
guard 'The Secrets stay readable' readable "$lost_key"
