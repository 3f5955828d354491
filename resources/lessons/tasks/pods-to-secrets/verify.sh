. /opt/orrery/pods-to-secrets.sh
ran() {
  field pod/peek .metadata.name -n apps || found 'There is no pod `peek` in `apps` yet. Create it as `dana`, from `peek.yaml`' || return
  happened '^api dana create pods apps/peek' ||
    found '`dana` did not create pod `peek`. Run `kubectl -n apps delete pod peek`, and create it with `--as dana`' || return
  conforms pod/peek 'must(.status.phase == "Succeeded"; "is in the phase \(.status.phase). Wait until it has run")' -n apps
}
check "dana's pod has run" ran
