. /opt/orrery/encryption.sh
# additions: first, because a new label writes a Secret again, which is the next step's work.
restarted() {
  uses_config && is_up || return
  ps -eo args | grep -q -- '--encryption-provider-confi[g]=' ||
    found 'The old API server is still running. Wait for the kubelet to replace it'
}
check 'The manifest names encryption.yaml' uses_config
check 'The API server runs with that flag' restarted
guard 'The Secrets stay readable' readable 'Put `- identity: {}` back at the end of `encryption.yaml`'
