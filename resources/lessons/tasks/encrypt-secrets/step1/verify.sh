. /opt/orrery/encryption.sh
check 'Every Secret in etcd is encrypted with key1' all_encrypted key1
guard 'New Secrets get key1 too' encrypts_with key1
guard 'The manifest names encryption.yaml' uses_config
guard 'The API server answers' is_up
guard 'The Secrets stay readable' readable 'Undo your last change of `encryption.yaml`'
