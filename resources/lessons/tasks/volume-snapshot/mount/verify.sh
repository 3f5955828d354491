. /opt/orrery/restore.sh
mounts_it() {
  local claim
  claim=$(mounted_claim /data deployment/notes) || return
  [ "$claim" = restored ] || found "Deployment notes mounts the claim $claim. Set claimName to restored in notes.yaml, and apply the file" || return
  conforms pvc/restored 'must(.status.phase == "Bound"; "is \(.status.phase) until the driver has made its volume")'
}
is_back() {
  local text
  text=$(kubectl exec deploy/notes -- cat /data/notes) || rolled_out deployment/notes 1 || return
  [ "$text" = 'a year of work' ] || found "The file /data/notes holds \"${text:0:60}\""
}
check 'notes mounts the claim restored' mounts_it
check 'The file is back' is_back
guard 'The claim restored comes from the snapshot' from_snapshot
